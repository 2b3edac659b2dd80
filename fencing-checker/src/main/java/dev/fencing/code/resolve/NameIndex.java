package dev.fencing.code.resolve;

import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Facts;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the expressions that use a name. It walks only the files whose text contains that name. */
public final class NameIndex {
    /** A name, field access, call, method reference, class literal or object creation, or a local class. */
    public record Mention(Member member, Expression at) {}

    private static final int BUCKETS = 1 << 14;

    private final List<SourceFile> files;
    private final IdentityHashMap<SourceFile, List<Member>> members = new IdentityHashMap<>();
    private final Map<String, Map<String, List<Mention>>> byFile = new HashMap<>();

    /** For each hash of a word, the files that contain such a word. */
    private final List<BitSet> words = new ArrayList<>();

    /** The files with a Unicode escape, which can spell any name. */
    private final BitSet escaped = new BitSet();

    NameIndex(List<SourceFile> files) {
        this.files = files;
    }

    public List<Member> members(SourceFile file) {
        return members.computeIfAbsent(
                file,
                key -> Known.in(file).stream()
                        .flatMap(in -> Member.of(in).stream())
                        .toList());
    }

    public Stream<Mention> find(String name) {
        if (words.isEmpty()) {
            Stream.generate(BitSet::new).limit(BUCKETS).forEach(words::add);
            IntStream.range(0, files.size()).forEach(this::scan);
        }
        IntStream containing = words.get(name.hashCode() & (BUCKETS - 1)).stream()
                .filter(i -> !escaped.get(i) && files.get(i).text().contains(name));
        return IntStream.concat(containing, escaped.stream())
                .mapToObj(files::get)
                .flatMap(file -> find(name, file));
    }

    public Stream<Mention> find(String name, SourceFile file) {
        return byFile.computeIfAbsent(file.path(), key -> index(file)).getOrDefault(name, List.of()).stream();
    }

    private void scan(int file) {
        String text = files.get(file).text();
        escaped.set(file, text.contains("\\u"));
        int hash = 0;
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (Character.isJavaIdentifierPart(next) || Character.isSurrogate(next)) {
                hash = 31 * hash + next;
            } else if (hash != 0) {
                words.get(hash & (BUCKETS - 1)).set(file);
                hash = 0;
            }
        }
        words.get(0).set(file);
    }

    private Map<String, List<Mention>> index(SourceFile file) {
        Map<String, List<Mention>> index = new HashMap<>();
        for (Member member : members(file)) {
            Consumer<Expression> add = each -> {
                if (!name(each).isEmpty()) {
                    index.computeIfAbsent(name(each), key -> new ArrayList<>(2)).add(new Mention(member, each));
                }
            };
            Trees.forEach(List.of(member.method()), add, statement -> {
                // A local class is indexed like an anonymous subclass of each of its supertypes.
                if (statement instanceof Statement.Declare local) {
                    local.type()
                            .supertypes()
                            .forEach(parent -> add.accept(new Expression.New(
                                    local.span(), parent.name(), List.of(), Optional.of(local.type()), Facts.NONE)));
                }
            });
        }
        return index;
    }

    private static String name(Expression each) {
        if (each instanceof Expression.New created) {
            return Names.simple(created.type());
        } else if (each instanceof Expression.ClassLiteral literal) {
            return Names.simple(literal.type());
        }
        return each instanceof Expression.Call || each instanceof Expression.Reference
                ? Trees.methodOf(each)
                : Trees.nameOf(each);
    }
}
