package dev.fencing.code.state;

import dev.fencing.code.models.mapping.SqlProviders;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.NameIndex.Mention;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Field;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.types.Usages;
import dev.fencing.code.value.Callee;
import dev.fencing.rule.JavaPlace.Permission;
import dev.fencing.table.TableName;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Determines what the members of a class may write. A private member inherits what all of its users may do. */
public final class Permissions {

    /** The permissions of a member. {@code lent} is set if they are inherited from its callers. */
    public record Rights(Permission permission, boolean claims, boolean lent) {
        public boolean isSome() {
            return claims || permission instanceof Permission.FencedWrite;
        }

        /** Returns the union, for code that is nested in both methods. */
        public Rights and(Rights other) {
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

    public static final Rights NONE = new Rights(new Permission.None(), false, false);

    private final ProgramIndex module;
    private final ProgramIndex.Known known;
    private final IdentityHashMap<Method, Optional<Rights>> rights = new IdentityHashMap<>();
    private final IdentityHashMap<Method, Optional<Rights>> ofCallers = new IdentityHashMap<>();
    private final IdentityHashMap<Method, Boolean> onlyCalled = new IdentityHashMap<>();
    private final IdentityHashMap<Field, Optional<Rights>> ofFields = new IdentityHashMap<>();

    private Permissions(ProgramIndex module, ProgramIndex.Known known) {
        this.module = module;
        this.known = known;
    }

    public static Permissions of(ProgramIndex module, ProgramIndex.Known type) {
        return module.shared(Permissions.class, type.type().qualifiedName(), () -> new Permissions(module, type));
    }

    public Rights rights(Method method) {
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

    /** Returns the permissions from the annotations of a method and of the method that it overrides. */
    public static Rights rights(Callee itself, Optional<Callee> declared, String className) {
        boolean claims = itself.claims() || declared.filter(Callee::claims).isPresent();
        Optional<List<String>> tables = itself.fencedTables().or(() -> declared.flatMap(Callee::fencedTables));
        Permission permission = tables.<Permission>map(names -> new Permission.FencedWrite(
                        names.stream().map(Names::table).toList(), className))
                .orElse(new Permission.None());
        return new Rights(permission, claims, false);
    }

    /** Whether a method is a job's handler, or a private one that such a handler calls. */
    public boolean handles(Method method) {
        Deque<Method> rest = new ArrayDeque<>(List.of(method));
        Set<Method> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        while (!rest.isEmpty()) {
            Method next = rest.pop();
            if (module.names(known.file()).has(next.annotations(), "FencedHandler")) {
                return true;
            }
            if (seen.add(next) && next.isPrivate()) {
                calls(next).forEach(call -> rest.push(call.member().method()));
            }
        }
        return false;
    }

    /** Returns the permissions common to the mapper methods that use a SQL provider. */
    private Optional<Rights> provided(Method method) {
        return SqlProviders.of(module).usersOf(known, method).stream()
                .map(user -> Permissions.of(module, user.in()).rights(user.method()))
                .reduce(Permissions::common);
    }

    private List<Mention> calls(Method method) {
        return new Usages(module).calls(new Member(known, method));
    }

    /** Returns the permissions common to the callers of a private method. */
    private Optional<Rights> lent(Method method) {
        if (!method.isPrivate()) {
            return Optional.empty();
        }
        return common(calls(method).stream())
                .map(found -> new Rights(
                        found.permission(), found.claims(), found.permission() instanceof Permission.FencedWrite));
    }

    /** Returns the permissions common to the callers of a method, which execute the SQL that it returns. */
    public Rights ofCallers(Method method) {
        Rights own = rights(method);
        if (method.isPrivate() || own.isSome() || method.name().equals(BodySyntax.CONSTRUCTOR)) {
            return own;
        }
        Optional<Rights> done = ofCallers.get(method);
        if (done != null) {
            return done.orElse(NONE);
        }
        ofCallers.put(method, Optional.empty());
        Rights found = calls(method).stream()
                .map(use -> new Usages(module).storedIn(use).isPresent()
                        ? NONE
                        : Permissions.of(module, use.member().in())
                                .ofCallers(use.member().method()))
                .reduce(Permissions::common)
                .orElse(NONE);
        ofCallers.put(method, Optional.of(found));
        return found;
    }

    /** Returns the permissions common to the users of a private field or constant. */
    public Rights rights(Field field) {
        Optional<Rights> done = ofFields.get(field);
        if (done != null) {
            return done.orElse(NONE);
        }
        ofFields.put(field, Optional.empty());
        Rights found = field.isPrivate() || field.isFinal()
                ? common(new Usages(module).reads(new KnownField(known, field))).orElse(NONE)
                : NONE;
        ofFields.put(field, Optional.of(found));
        return found;
    }

    private Optional<Rights> common(Stream<Mention> uses) {
        return uses.map(use -> new Usages(module)
                        .storedIn(use)
                        .map(field -> Permissions.of(module, field.in()).rights(field.field()))
                        .orElseGet(() -> Permissions.of(module, use.member().in())
                                .rights(use.member().method())))
                .reduce(Permissions::common);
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
    public boolean isCheckedAtCallers(Method method) {
        return method.isPrivate()
                && !method.name().equals("<init>")
                && (isOnlyCalled(method)
                        || (module.methods().of(known, method.name()).size() == 1
                                && !calls(method).isEmpty()))
                && (rights(method).lent() || method.parameters().stream().anyMatch(Permissions::isLong));
    }

    /** Whether a method is called in its file, and never used as a method reference. */
    public boolean isOnlyCalled(Method method) {
        return onlyCalled.computeIfAbsent(
                method,
                key -> !calls(method).isEmpty()
                        && calls(method).stream().allMatch(use -> use.at() instanceof Expression.Call));
    }

    public static boolean isLong(Parameter parameter) {
        return parameter.type().equals("long") || parameter.type().equals("Long");
    }
}
