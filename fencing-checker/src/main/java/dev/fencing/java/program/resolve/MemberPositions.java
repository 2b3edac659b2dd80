package dev.fencing.java.program.resolve;

import dev.fencing.java.syntax.tree.Span;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the member of a file that is around a position.
 *
 * <p>There is usually one, because a lambda or a local class belongs to the member that contains it. There can be
 * several where declarations share their text, as in {@code String a = "x", b = "y";}. The methods differ only in their
 * choice among overlapping members. Baselines store the name of the chosen member, so a caller must keep its choice.
 */
public final class MemberPositions {
    private final List<Member> members;
    private @Nullable NavigableMap<Integer, List<Member>> byStart;

    /** Takes the members of one file. Their order decides which is the first or the last. */
    public MemberPositions(List<Member> members) {
        this.members = members;
    }

    /** Returns all members that contain a range. */
    public Stream<Member> around(Span at) {
        return members.stream().filter(member -> contains(member, at));
    }

    /** Returns the member that starts last among those that contain a range. */
    public Optional<Member> innermost(Span at) {
        return around(at).max(Comparator.comparingInt(MemberPositions::start));
    }

    /** Returns the last member that contains a range and is not the initializer of a field. */
    public Optional<Member> methodAround(Span at) {
        return around(at).filter(member -> member.field().isEmpty()).reduce((first, last) -> last);
    }

    /**
     * Returns the first of the members that start nearest before a range, if it contains the range. This uses an index.
     */
    public Optional<Member> firstOfNearest(Span at) {
        return nearest(at).findFirst().filter(member -> contains(member, at));
    }

    /** Like {@link #firstOfNearest}, but takes the last of the members that start at the same position. */
    public Optional<Member> lastOfNearest(Span at) {
        return nearest(at).reduce((first, last) -> last).filter(member -> contains(member, at));
    }

    private Stream<Member> nearest(Span at) {
        if (byStart == null) {
            byStart = members.stream()
                    .collect(Collectors.groupingBy(MemberPositions::start, TreeMap::new, Collectors.toList()));
        }
        return Stream.ofNullable(byStart.floorEntry(at.start())).flatMap(entry -> entry.getValue().stream());
    }

    private static boolean contains(Member member, Span at) {
        return member.method().span().contains(at);
    }

    private static int start(Member member) {
        return member.method().span().start();
    }
}
