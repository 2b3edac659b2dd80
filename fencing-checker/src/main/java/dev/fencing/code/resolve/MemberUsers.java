package dev.fencing.code.resolve;

import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Field;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.TypeDeclaration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the users of the methods and fields of one file. */
public final class MemberUsers {

    /**
     * A call.
     *
     * @param arguments how many it passes; -1 for a method reference
     */
    private record Call(ReferencingMember user, int arguments) {}

    private final Map<String, Set<String>> methods = new HashMap<>();
    private final Map<String, Set<String>> fields = new HashMap<>();
    /** By method name, qualified with its type if that is known. */
    private final Map<String, List<Call>> calls = new HashMap<>();

    private final Map<String, List<ReferencingMember>> users = new HashMap<>();

    MemberUsers(SourceFile file) {
        file.types().forEach(this::declare);
        file.types().forEach(type -> ReferencingMember.forEach(new Known(file, type), this::see));
    }

    private void declare(TypeDeclaration type) {
        Set<String> ofMethods = new HashSet<>();
        type.methods().forEach(method -> ofMethods.add(method.name()));
        methods.put(type.qualifiedName(), ofMethods);
        Set<String> ofFields = new HashSet<>();
        type.fields().forEach(field -> ofFields.add(field.name()));
        fields.put(type.qualifiedName(), ofFields);
        type.types().forEach(this::declare);
    }

    /** The callers of a method, apart from itself. */
    public List<ReferencingMember> of(Known in, Method method) {
        return calls(in, method).stream().map(Call::user).toList();
    }

    /** Whether a method is called, and never passed on as a reference. */
    public boolean isOnlyCalled(Known in, Method method) {
        List<Call> all = calls(in, method);
        return !all.isEmpty() && all.stream().allMatch(call -> call.arguments() >= 0);
    }

    private List<Call> calls(Known in, Method method) {
        List<Call> all = new ArrayList<>(calls.getOrDefault(method.name(), List.of()));
        all.addAll(calls.getOrDefault(in.type().qualifiedName() + "." + method.name(), List.of()));
        return all.stream()
                .filter(call -> call.arguments() < 0 || Methods.takes(method, call.arguments()))
                .filter(call -> call.user()
                        .method()
                        .filter(each -> isSame(each, method))
                        .isEmpty())
                .toList();
    }

    public List<ReferencingMember> of(Known in, Field field) {
        List<ReferencingMember> all = new ArrayList<>(users.getOrDefault(field.name(), List.of()));
        all.addAll(users.getOrDefault(in.type().qualifiedName() + "." + field.name(), List.of()));
        return all;
    }

    /** Methods are compared by identity, because equal source can occur twice. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isSame(Method one, Method other) {
        return one == other;
    }

    private void see(Expression expression, ReferencingMember user) {
        if (expression instanceof Expression.Call call) {
            boolean own = call.receiver().filter(each -> !isSimplyThis(each)).isEmpty();
            add(
                    calls,
                    own ? methods : Map.of(),
                    call.name(),
                    user,
                    new Call(user, call.arguments().size()));
        } else if (expression instanceof Expression.Reference reference) {
            boolean own = isSimplyThis(reference.target());
            add(calls, own ? methods : Map.of(), reference.name(), user, new Call(user, -1));
        } else if (expression instanceof Expression.Name name) {
            add(users, fields, name.name(), user, user);
        } else if (expression instanceof Expression.Select select) {
            add(users, isSimplyThis(select.target()) ? fields : Map.of(), select.name(), user, user);
        }
    }

    private static boolean isSimplyThis(Expression expression) {
        return expression instanceof Expression.Name name && name.name().equals("this");
    }

    private static <T> void add(
            Map<String, List<T>> all, Map<String, Set<String>> declared, String name, ReferencingMember user, T value) {
        String key = owner(declared, user.in().type().qualifiedName(), name)
                .map(type -> type + "." + name)
                .orElse(name);
        all.computeIfAbsent(key, any -> new ArrayList<>()).add(value);
    }

    /** The innermost type around some code that declares a name. */
    private static Optional<String> owner(Map<String, Set<String>> declared, String within, String name) {
        String type = within;
        while (declared.containsKey(type)) {
            if (declared.get(type).contains(name)) {
                return Optional.of(type);
            }
            type = type.substring(0, Math.max(0, type.lastIndexOf('.')));
        }
        return Optional.empty();
    }
}
