package dev.fencing.java.program.resolve;

import dev.fencing.java.syntax.tree.DeferredStatements;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the members that may call a method or select a field, by its name. It parses no deferred body. */
public final class CallIndex {
    private final Map<String, List<Member>> calls = new LinkedHashMap<>();
    private final Map<String, List<Member>> untypedCalls = new LinkedHashMap<>();
    private final Map<String, List<Member>> owners = new LinkedHashMap<>();
    private final Map<String, List<Member>> fields = new HashMap<>();

    private CallIndex(ProgramIndex module) {
        for (SourceFile file : module.files()) {
            for (Member member : module.mentions().members(file)) {
                member.method()
                        .body()
                        .flatMap(DeferredStatements::of)
                        .ifPresentOrElse(
                                body -> addWords(member, body),
                                () -> Trees.forEachExpression(member.method(), each -> addExpression(member, each)));
            }
        }
    }

    public static CallIndex of(ProgramIndex module) {
        return module.shared(CallIndex.class, "", () -> new CallIndex(module));
    }

    /** Returns the members that may call a method, or create an object of a class, with this simple name. */
    public List<Member> calling(String name) {
        return calls.getOrDefault(name, List.of());
    }

    public Stream<Member> calling(Predicate<String> names) {
        return matching(calls, names);
    }

    /**
     * Returns the members that call a method of such a class or, where no compiler has told the class, of such a name.
     */
    public Stream<Member> callingInto(Predicate<String> types, Predicate<String> names) {
        return Stream.concat(matching(owners, types), matching(untypedCalls, names))
                .distinct();
    }

    /** Returns the members that may contain {@code something.name}. */
    public List<Member> selecting(String name) {
        return fields.getOrDefault(name, List.of());
    }

    private static Stream<Member> matching(Map<String, List<Member>> index, Predicate<String> keys) {
        return index.entrySet().stream()
                .filter(each -> keys.test(each.getKey()))
                .flatMap(each -> each.getValue().stream())
                .distinct();
    }

    private void addExpression(Member member, Expression each) {
        if (each instanceof Expression.Call call) {
            addCall(member, call.name(), call.facts().owner());
        } else if (each instanceof Expression.New created) {
            addCall(member, Names.simple(created.type()), created.facts().type().filter(type -> !type.isEmpty()));
        } else if (each instanceof Expression.Reference reference) {
            boolean creates = reference.name().equals("new") || reference.name().equals("<init>");
            addCall(
                    member,
                    creates ? Names.simple(Trees.nameOf(reference.target())) : reference.name(),
                    reference.target().facts().type());
        } else if (each instanceof Expression.Select select) {
            add(fields, select.name(), member);
        }
    }

    private void addWords(Member member, DeferredStatements body) {
        String text = body.text();
        body.anyWord((word, end) -> {
            int start = end - word.length();
            int before = text.charAt(start - 1) == ' ' ? start - 2 : start - 1;
            char after = text.charAt(text.charAt(end) == ' ' ? end + 1 : end);
            if (after == '(' || after == '<' || text.startsWith("::", before - 1)) {
                addCall(member, word, Optional.empty());
            }
            if (after != '(' && text.charAt(before) == '.') {
                add(fields, word, member);
            }
            return false;
        });
    }

    private void addCall(Member member, String name, Optional<String> owner) {
        add(calls, name, member);
        add(owner.isPresent() ? owners : untypedCalls, owner.orElse(name), member);
    }

    private static void add(Map<String, List<Member>> index, String key, Member member) {
        List<Member> members = index.computeIfAbsent(key, any -> new ArrayList<>(2));
        if (members.isEmpty() || !members.get(members.size() - 1).equals(member)) {
            members.add(member);
        }
    }
}
