package dev.fencing.java.program.resolve;

import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.CompilerFacts;
import dev.fencing.java.syntax.tree.DeferredStatements;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the expressions that use a name. It walks only the files whose text contains that name. */
public final class NameIndex {
    /** A name, field access, call, method reference, class literal or object creation, or a local class. */
    public record Mention(Member member, Expression at) {}

    private static final int BUCKETS = 1 << 16;

    /**
     * Whether an ASCII character is part of a word. The scan runs once, so the JIT comes too late for a method call.
     */
    private static final boolean[] IN_WORD = new boolean[128];

    static {
        IntStream.range(0, IN_WORD.length).forEach(each -> IN_WORD[each] = Character.isJavaIdentifierPart(each));
    }

    private final List<SourceFile> files;
    private final Map<String, List<SourceFile>> byWord = new HashMap<>();
    private final Map<String, IdentityHashMap<SourceFile, Boolean>> searched = new HashMap<>();
    private final IdentityHashMap<SourceFile, String> code = new IdentityHashMap<>();
    private final IdentityHashMap<SourceFile, List<Member>> members = new IdentityHashMap<>();
    private final Map<String, Map<String, List<Member>>> byFile = new HashMap<>();
    private final IdentityHashMap<Member, Map<String, List<Mention>>> byMember = new IdentityHashMap<>();

    /** For each hash of a word, the files that contain such a word. Empty until the first search. */
    private @Nullable BitSet[] words = {};

    /** The files with a Unicode escape, which can spell any name. */
    private final BitSet escaped = new BitSet();

    private @Nullable Map<String, List<Mention>> localClasses;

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

    /**
     * Whether the code of a file contains a string, outside comments and literals. Each file is searched once for it.
     */
    public boolean contains(SourceFile file, String text) {
        return searched.computeIfAbsent(text, key -> new IdentityHashMap<>())
                .computeIfAbsent(
                        file,
                        key -> (code.containsKey(file) || file.text().contains(text))
                                && code.computeIfAbsent(file, each -> SourceText.code(each, SourceText.all(each)))
                                        .contains(text));
    }

    public Stream<Mention> find(String name) {
        return filesWith(name).stream().flatMap(file -> find(name, file));
    }

    /** Returns the files that may contain a word. */
    public List<SourceFile> filesWith(String name) {
        return byWord.computeIfAbsent(name, this::search);
    }

    private List<SourceFile> search(String name) {
        if (words.length == 0) {
            words = new BitSet[BUCKETS];
            IntStream.range(0, files.size()).forEach(this::scan);
        }
        IntStream containing = bucket(name.hashCode()).stream()
                .filter(i -> !escaped.get(i) && files.get(i).text().contains(name));
        return IntStream.concat(containing, escaped.stream())
                .mapToObj(files::get)
                .toList();
    }

    public Stream<Mention> find(String name, SourceFile file) {
        return byFile.computeIfAbsent(file.path(), key -> candidates(file)).getOrDefault(name, List.of()).stream()
                .flatMap(member ->
                        byMember.computeIfAbsent(member, NameIndex::index).getOrDefault(name, List.of()).stream());
    }

    /** Returns the local and anonymous classes with a supertype of this simple name. */
    Stream<Mention> localSubclasses(String name) {
        if (localClasses == null) {
            Map<String, List<Mention>> found = new HashMap<>();
            for (SourceFile file : files) {
                for (Member member : members(file)) {
                    if (member.method().body().flatMap(DeferredStatements::of).isEmpty()) {
                        walk(member, each -> {
                            if (each instanceof Expression.New created
                                    && created.body().isPresent()) {
                                add(found, member, each);
                            }
                        });
                    }
                }
            }
            localClasses = found;
        }
        return localClasses.getOrDefault(name, List.of()).stream();
    }

    private void scan(int file) {
        String text = files.get(file).text();
        escaped.set(file, text.contains("\\u"));
        int hash = 0;
        char[] chars = text.toCharArray();
        for (char next : chars) {
            if (next < IN_WORD.length
                    ? IN_WORD[next]
                    : Character.isJavaIdentifierPart(next) || Character.isSurrogate(next)) {
                hash = 31 * hash + next;
            } else if (hash != 0) {
                bucket(hash).set(file);
                hash = 0;
            }
        }
        bucket(0).set(file);
    }

    private BitSet bucket(int hash) {
        BitSet found = words[hash & (BUCKETS - 1)];
        if (found == null) {
            found = new BitSet();
            words[hash & (BUCKETS - 1)] = found;
        }
        return found;
    }

    /** Returns the members that may mention each name, without parsing deferred bodies. */
    private Map<String, List<Member>> candidates(SourceFile file) {
        Map<String, List<Member>> candidates = new HashMap<>();
        for (Member member : members(file)) {
            for (String name : possibleNames(member)) {
                candidates.computeIfAbsent(name, key -> new ArrayList<>(2)).add(member);
            }
        }
        return candidates;
    }

    private Set<String> possibleNames(Member member) {
        Optional<DeferredStatements> body = member.method().body().flatMap(DeferredStatements::of);
        if (body.isEmpty()) {
            return byMember.computeIfAbsent(member, NameIndex::index).keySet();
        }
        Set<String> names = new HashSet<>();
        Trees.forEach(member.method().annotations(), each -> names.add(name(each)), statement -> {});
        Trees.forEach(member.method().parameters(), each -> names.add(name(each)), statement -> {});
        body.get().anyWord((word, end) -> {
            names.add(word);
            return false;
        });
        return names;
    }

    private static Map<String, List<Mention>> index(Member member) {
        Map<String, List<Mention>> index = new HashMap<>();
        walk(member, each -> add(index, member, each));
        return index;
    }

    private static void add(Map<String, List<Mention>> index, Member member, Expression at) {
        if (!name(at).isEmpty()) {
            index.computeIfAbsent(name(at), key -> new ArrayList<>(2)).add(new Mention(member, at));
        }
    }

    private static void walk(Member member, Consumer<Expression> add) {
        Trees.forEach(List.of(member.method()), add, statement -> {
            // A local class is indexed like an anonymous subclass of each of its supertypes.
            if (statement instanceof Statement.Declare local) {
                local.type()
                        .supertypes()
                        .forEach(parent -> add.accept(new Expression.New(
                                local.span(),
                                parent.name(),
                                List.of(),
                                Optional.of(local.type()),
                                CompilerFacts.NONE)));
            }
        });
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
