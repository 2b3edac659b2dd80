package dev.fencing.java.program.calls;

import dev.fencing.java.program.resolve.Member;
import java.util.AbstractList;
import java.util.HashSet;
import java.util.List;
import java.util.RandomAccess;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The methods to which a call leads. An interface may have thousands of implementations and as many calls, so those
 * calls share one list. It takes constant time to search it, or to use it as a key.
 */
public final class CallTargets extends AbstractList<Member> implements RandomAccess {
    public static final CallTargets NONE = new CallTargets(List.of());

    private final List<Member> members;
    private final int hash;
    private @Nullable Set<Member> set;
    private @Nullable CallTargets withBody;

    private CallTargets(List<Member> members) {
        this.members = members;
        this.hash = members.hashCode();
    }

    public static CallTargets of(List<Member> members) {
        if (members instanceof CallTargets shared) {
            return shared;
        }
        return members.isEmpty() ? NONE : new CallTargets(members);
    }

    /** Returns those that pass a test; this very list if all do, so that it stays shared. */
    public CallTargets filter(Predicate<Member> wanted) {
        List<Member> kept = members.stream().filter(wanted).toList();
        return kept.size() == members.size() ? this : of(kept);
    }

    CallTargets withBody() {
        if (withBody == null) {
            withBody = filter(Member::hasBody);
        }
        return withBody;
    }

    @Override
    public Member get(int index) {
        return members.get(index);
    }

    @Override
    public int size() {
        return members.size();
    }

    @Override
    public boolean contains(@Nullable Object member) {
        if (members.size() <= 1) {
            return members.contains(member);
        }
        if (set == null) {
            set = new HashSet<>(members);
        }
        return set.contains(member);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || members.equals(other);
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
