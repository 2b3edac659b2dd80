package dev.fencing.code;

import dev.fencing.code.tree.Field;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.SqlUse;
import dev.fencing.code.value.Value;
import dev.fencing.rule.Bindings.Source;
import dev.fencing.rule.JavaPlace.Permission;
import dev.fencing.table.TableName;
import dev.fencing.text.Alternative;
import dev.fencing.text.Expansion;
import dev.fencing.text.TextExpression;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the methods of one class may do and what they do for their callers: a private method is judged as the methods
 * that call it, and a text that it runs is looked at where it is called.
 */
final class Helpers {

    /** What a method may do. */
    record Rights(Permission permission, boolean claims, boolean lent) {
        boolean isSome() {
            return claims || permission instanceof Permission.FencedWrite;
        }

        /** What code may do that stands in two methods, one in the other. */
        Rights and(Rights other) {
            Permission both = permission instanceof Permission.FencedWrite ? permission : other.permission;
            if (permission instanceof Permission.FencedWrite one
                    && other.permission instanceof Permission.FencedWrite two) {
                boolean all = one.tables().isEmpty() || two.tables().isEmpty();
                List<TableName> tables = Stream.concat(one.tables().stream(), two.tables().stream())
                        .distinct()
                        .toList();
                both = new Permission.FencedWrite(all ? List.of() : tables, one.className());
            }
            return new Rights(both, claims || other.claims, false);
        }
    }

    private static final Rights NONE = new Rights(new Permission.None(), false, false);

    /**
     * A text that a method makes of its parameters, with these as holes.
     *
     * @param run whether it runs it
     * @param given whether it gives it back and does nothing else with it
     */
    record Template(TextExpression text, boolean run, boolean given) {}

    /**
     * What a method does with what it is given.
     *
     * @param runs the parameters whose whole text it runs
     * @param parts those that it only joins to run what comes of it
     * @param templates the texts that it makes of them
     */
    private record Summary(Set<Integer> runs, Set<Integer> parts, List<Template> templates) {
        static final Summary NONE = new Summary(Set.of(), Set.of(), List.of());
    }

    private final Module module;
    private final Module.Known known;
    private final IdentityHashMap<Method, Optional<Summary>> summaries = new IdentityHashMap<>();
    private final IdentityHashMap<Method, Optional<Rights>> rights = new IdentityHashMap<>();
    private final IdentityHashMap<Method, Optional<Rights>> ofCallers = new IdentityHashMap<>();
    private final IdentityHashMap<Method, Boolean> checkedAtCallers = new IdentityHashMap<>();
    private final IdentityHashMap<Method, Boolean> seenByCallers = new IdentityHashMap<>();
    private final IdentityHashMap<Field, Optional<Rights>> ofFields = new IdentityHashMap<>();

    Helpers(Module module, Module.Known known) {
        this.module = module;
        this.known = known;
    }

    Set<Integer> runs(Callee callee) {
        return method(callee)
                .filter(Method::isPrivate)
                .map(method -> summary(method).runs())
                .orElse(Set.of());
    }

    /** Whether a method runs what it is given, whoever may call it. */
    boolean runs(Callee callee, int parameter) {
        return method(callee)
                .filter(method -> summary(method).runs().contains(parameter))
                .isPresent();
    }

    /** The parameters that a private method joins to a text that it runs, and puts nothing of its own to. */
    Set<Integer> parts(Callee callee) {
        return method(callee)
                .filter(Method::isPrivate)
                .map(method -> summary(method).parts())
                .orElse(Set.of());
    }

    List<Template> templates(Callee callee) {
        return method(callee).map(method -> summary(method).templates()).orElse(List.of());
    }

    /** Whether a method has code, and that code puts no text of its own around what it is given. */
    boolean keeps(Callee callee) {
        return method(callee)
                .filter(method ->
                        method.body().isPresent() && summary(method).templates().isEmpty())
                .isPresent();
    }

    boolean isPrivate(Callee callee) {
        return method(callee).filter(Method::isPrivate).isPresent();
    }

    Optional<Parameter> parameter(Callee callee, int index) {
        return method(callee)
                .filter(method -> index < method.parameters().size())
                .map(method -> method.parameters().get(index));
    }

    /** The method itself; empty if it is declared in another class. */
    Optional<Method> method(Callee callee) {
        return module.methods().declaration(callee);
    }

    /** What a parameter is to the code of its method. */
    static List<Value> parameters(Module module, Module.Known in, Method method, Place place) {
        Names names = module.names(in.file());
        List<Value> values = new ArrayList<>();
        for (int i = 0; i < method.parameters().size(); i++) {
            Parameter parameter = method.parameters().get(i);
            boolean token = ExpressionReader.isToken(
                    names.qualified(parameter.type(), in.type().qualifiedName()));
            Source source = token || place.epochs().contains(i)
                    ? new Source.Claim()
                    : place.helper() || (isLong(parameter) && module.helpers(in).isCheckedAtCallers(method))
                            ? new Source.Unknown()
                            : new Source.Other(parameter.name());
            values.add(new Value.Plain(source, Optional.empty(), Optional.of(i)));
        }
        return values;
    }

    private Summary summary(Method method) {
        Optional<Summary> done = summaries.get(method);
        if (done != null) {
            return done.orElse(Summary.NONE);
        }
        if (!takesText(method) || method.body().isEmpty()) {
            return Summary.NONE;
        }
        summaries.put(method, Optional.empty());
        Place place = new Place(
                known, Optional.of(method), new Permission.None(), false, Set.of(), Set.of(), true, List.of());
        Body body = new Body(module, place);
        CodeReader code = new ExpressionReader(body, new Fields(module)).code();
        List<Value> results = code.method(method, parameters(module, known, method, place));
        Set<Integer> given = new HashSet<>();
        results.stream()
                .filter(Value.Text.class::isInstance)
                .map(each -> ((Value.Text) each).text())
                .forEach(text -> Expansion.of(text).forEach(each -> given.add(beginning(each))));
        Set<Integer> runs = new HashSet<>();
        Set<Integer> parts = new HashSet<>();
        List<Template> templates = new ArrayList<>();
        for (SqlUse use : body.uses()) {
            for (Alternative each : Expansion.of(use.text())) {
                boolean whole = each.isUnknown() && use.isRun();
                boolean joins = whole && each.parameters().size() > 1;
                if (joins) {
                    parts.addAll(each.parameters());
                } else if (whole) {
                    runs.addAll(each.parameters());
                }
                if (joins || (!each.isUnknown() && !each.parameters().isEmpty())) {
                    templates.add(
                            new Template(use.text(), use.isRun(), !use.isRun() && given.contains(beginning(each))));
                    break;
                }
            }
        }
        Summary summary = new Summary(Set.copyOf(runs), Set.copyOf(parts), List.copyOf(templates));
        summaries.put(method, Optional.of(summary));
        return summary;
    }

    private static boolean takesText(Method method) {
        return method.parameters().stream()
                .anyMatch(each -> each.type().endsWith("String")
                        || each.type().endsWith("CharSequence")
                        || each.type().endsWith("Resource"));
    }

    /** Whether a text that a method makes of its parameters can be judged where it is called, each time it is. */
    boolean isSeenByCallers(Method method) {
        // Each of many callers asks, and each answer looks at all of them.
        return seenByCallers.computeIfAbsent(method, asked -> takesText(asked) && users().isOnlyCalled(known, asked));
    }

    /** Where the first character of a text stands, by which it is known again when more is made of it. */
    private static int beginning(Alternative text) {
        return text.atUse().sourceOffset(0);
    }

    Rights rights(Method method) {
        Optional<Rights> done = rights.get(method);
        if (done != null) {
            return done.orElse(NONE);
        }
        rights.put(method, Optional.empty());
        Rights found =
                own(method).or(() -> provided(method)).or(() -> lent(method)).orElse(NONE);
        rights.put(method, Optional.of(found));
        return found;
    }

    private Optional<Rights> own(Method method) {
        return Optional.of(rights(
                        module.methods().callee(known, method),
                        module.methods().declared(known, method),
                        known.type().qualifiedName()))
                .filter(Rights::isSome);
    }

    /**
     * What a method may do by its annotations.
     *
     * @param declared the method that it implements, whose annotations count for it
     */
    static Rights rights(Callee itself, Optional<Callee> declared, String className) {
        boolean claims = itself.claims() || declared.filter(Callee::claims).isPresent();
        Optional<List<String>> tables = itself.fencedTables().or(() -> declared.flatMap(Callee::fencedTables));
        Permission permission = tables.<Permission>map(names -> new Permission.FencedWrite(
                        names.stream().map(Helpers::table).toList(), className))
                .orElse(new Permission.None());
        return new Rights(permission, claims, false);
    }

    static TableName table(String written) {
        return TableName.parse(written).orElseGet(() -> TableName.of(written));
    }

    /** Whether a method is a job's handler, or a private one that such a handler calls. */
    boolean handles(Method method) {
        Deque<Method> rest = new ArrayDeque<>(List.of(method));
        Set<Method> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        while (!rest.isEmpty()) {
            Method next = rest.pop();
            if (module.names(known.file())
                    .ours(next.annotations(), "FencedHandler")
                    .isPresent()) {
                return true;
            }
            if (seen.add(next) && next.isPrivate()) {
                users().of(known, next).forEach(caller -> caller.method().ifPresent(rest::push));
            }
        }
        return false;
    }

    /** What all the mapper's methods may do that run the text which a method gives. */
    private Optional<Rights> provided(Method method) {
        return module.providers().usersOf(known, method).stream()
                .map(user -> module.helpers(user.in()).rights(user.method()))
                .reduce(Helpers::common);
    }

    private MemberUsers users() {
        return module.memberUsers(known.file());
    }

    /** What all the callers of a private method may do. */
    private Optional<Rights> lent(Method method) {
        if (!method.isPrivate()) {
            return Optional.empty();
        }
        return common(users().of(known, method))
                .map(found -> new Rights(
                        found.permission(), found.claims(), found.permission() instanceof Permission.FencedWrite));
    }

    /** What all the callers of a method may do, which run a text that it only gives back. */
    Rights ofCallers(Method method) {
        Rights own = rights(method);
        if (method.isPrivate() || own.isSome()) {
            return own;
        }
        Optional<Rights> done = ofCallers.get(method);
        if (done != null) {
            return done.orElse(NONE);
        }
        ofCallers.put(method, Optional.empty());
        // Who calls what it implements may reach it.
        List<Module.Known> types = module.withSupertypes(known.type().qualifiedName()).stream()
                .flatMap(type -> module.type(type).stream())
                .toList();
        Rights found = module.files().stream()
                .map(module::memberUsers)
                .flatMap(users -> types.stream().flatMap(type -> users.of(type, method).stream()))
                .map(user ->
                        user.method().map(module.helpers(user.in())::ofCallers).orElse(NONE))
                .reduce(Helpers::common)
                .orElse(NONE);
        ofCallers.put(method, Optional.of(found));
        return found;
    }

    /**
     * What all the methods may do that use a private field, or a constant: the statement that it holds is theirs, and
     * is run nowhere else.
     */
    Rights rights(Field field) {
        Optional<Rights> done = ofFields.get(field);
        if (done != null) {
            return done.orElse(NONE);
        }
        ofFields.put(field, Optional.empty());
        List<User> all = field.isPrivate()
                ? users().of(known, field)
                : field.isFinal() ? module.constantUsers().of(new Module.KnownField(known, field)) : List.of();
        Rights found = common(all).orElse(NONE);
        ofFields.put(field, Optional.of(found));
        return found;
    }

    private Optional<Rights> common(List<User> users) {
        return users.stream()
                .map(user -> user.field()
                        .map(module.helpers(user.in())::rights)
                        .or(() -> user.method().map(module.helpers(user.in())::rights))
                        .orElse(NONE))
                .reduce(Helpers::common);
    }

    private static Rights common(Rights one, Rights other) {
        Permission permission = new Permission.None();
        if (one.permission() instanceof Permission.FencedWrite left
                && other.permission() instanceof Permission.FencedWrite right) {
            List<TableName> tables = left.tables().isEmpty()
                    ? right.tables()
                    : right.tables().isEmpty()
                            ? left.tables()
                            : left.tables().stream()
                                    .filter(right.tables()::contains)
                                    .toList();
            boolean nothing = tables.isEmpty()
                    && !(left.tables().isEmpty() && right.tables().isEmpty());
            permission = nothing ? permission : new Permission.FencedWrite(tables, left.className());
        }
        return new Rights(permission, one.claims() && other.claims(), false);
    }

    /** Whether every call of a method is visible, so that its bindings can be checked with each caller's arguments. */
    boolean isCheckedAtCallers(Method method) {
        return method.isPrivate()
                && checkedAtCallers.computeIfAbsent(
                        method,
                        key -> !method.name().equals("<init>")
                                && users().isOnlyCalled(known, method)
                                && (rights(method).lent()
                                        || method.parameters().stream().anyMatch(Helpers::isLong)));
    }

    private static boolean isLong(Parameter parameter) {
        return parameter.type().equals("long") || parameter.type().equals("Long");
    }
}
