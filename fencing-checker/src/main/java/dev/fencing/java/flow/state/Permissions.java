package dev.fencing.java.flow.state;

import dev.fencing.finding.JavaPlace.Permission;
import dev.fencing.java.program.mapping.SqlProviders;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Determines what the members of a class may write. A private member inherits what all of its users may do. */
public final class Permissions {

    /** The permissions of a member. {@code inherited} is set if they come from its callers. */
    public record Rights(Permission permission, boolean claims, boolean inherited) {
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

    /** {@code returnsSql} makes any method inherit from its callers, not only a private one. */
    private record Key(Member member, boolean returnsSql) {}

    private final ProgramIndex module;
    private final Usages usages;
    private final Map<Member, List<Mention>> calls = new HashMap<>();
    private final Set<Key> withoutRights = new HashSet<>();
    private final Fixpoint<Key, Rights> inherited = new Fixpoint<>(this::inherit);
    private final Fixpoint<Member, Boolean> handlers = new Fixpoint<>(this::findHandler);

    private @Nullable Set<String> calledByClaims;

    private Permissions(ProgramIndex module) {
        this.module = module;
        this.usages = new Usages(module);
    }

    public static Permissions of(ProgramIndex module) {
        return module.shared(Permissions.class, Permissions::new);
    }

    /** Returns the permissions of a method, or those common to the users of a field. */
    public Rights rights(Member member) {
        return inherited.get(new Key(member, false)).stream()
                .reduce(Permissions::common)
                .orElse(NONE);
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

    /**
     * Whether a claim in a member needs {@code @ClaimStatement}. One that a library runs does not if only claim methods
     * call it, because they are checked together with the statements of their callees.
     */
    public boolean mustMarkClaim(ProgramIndex.Known in, Optional<Method> method) {
        return module.hasClaims(in.file())
                && method.filter(each ->
                                each.body().isEmpty() && calledByClaims().contains(each.name()))
                        .map(each -> calls(new Member(in, each)))
                        .filter(uses -> !uses.isEmpty()
                                && uses.stream()
                                        .allMatch(use -> use.at() instanceof Expression.Call
                                                && own(use.member()).claims()))
                        .isEmpty();
    }

    /** Spares the search for the callers of every other method. */
    private Set<String> calledByClaims() {
        if (calledByClaims == null) {
            calledByClaims = module.files().stream()
                    .filter(file -> SourceText.contains(file, "ClaimStatement"))
                    .flatMap(file -> module.mentions().members(file).stream())
                    .flatMap(member -> Trees.find(member.method(), Expression.Call.class))
                    .map(Expression.Call::name)
                    .collect(Collectors.toSet());
        }
        return calledByClaims;
    }

    /** Whether a method is a job's handler, or a private one that such a handler calls. */
    public boolean handles(Member method) {
        return handlers.get(method).contains(true);
    }

    private Set<Boolean> findHandler(Member member) {
        return Set.of(module.names(member.in().file()).has(member.method().annotations(), "FencedHandler")
                || (member.method().isPrivate()
                        && calls(member).stream().map(Mention::member).anyMatch(this::handles)));
    }

    /** Returns the permissions common to the callers of a method, which execute the SQL that it returns. */
    public Rights ofCallers(Member method) {
        Key key = new Key(method, true);
        return hasEntryWithoutRights(key)
                ? NONE
                : inherited.get(key).stream().reduce(Permissions::common).orElse(NONE);
    }

    /** One chain of callers without rights settles the answer, which spares resolving most of the module's calls. */
    private boolean hasEntryWithoutRights(Key start) {
        Set<Key> visited = new HashSet<>();
        for (Deque<Key> pending = new ArrayDeque<>(List.of(start)); !pending.isEmpty(); ) {
            Key key = pending.pop();
            if (visited.add(key) && !own(key.member()).isSome()) {
                List<Key> users =
                        withoutRights.contains(key) ? List.of() : users(key).toList();
                if (users.isEmpty()) {
                    withoutRights.add(start);
                    return true;
                }
                users.forEach(pending::push);
            }
        }
        return false;
    }

    private Rights own(Member member) {
        return member.field().isPresent()
                ? NONE
                : rights(
                        module.methods().callee(member),
                        module.methods().declared(member.in(), member.method()),
                        member.className());
    }

    private Set<Rights> inherit(Key key) {
        Method method = key.member().method();
        Rights own = own(key.member());
        // One user without rights settles the answer, which spares finding the others.
        List<Key> users = own.isSome() || users(key).anyMatch(this::hasNoRights)
                ? List.of()
                : users(key).toList();
        return users.isEmpty()
                ? Set.of(own)
                : users.stream()
                        .flatMap(user -> inherited.get(user).stream())
                        .map(each -> new Rights(
                                each.permission(),
                                each.claims(),
                                method.isPrivate() && each.permission() instanceof Permission.FencedWrite))
                        .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private boolean hasNoRights(Key key) {
        return key.member().field().isEmpty()
                && !key.member().method().isPrivate()
                && !key.returnsSql()
                && !own(key.member()).isSome()
                && users(key).findAny().isEmpty();
    }

    private Stream<Key> users(Key key) {
        Member member = key.member();
        List<Member> mappers = SqlProviders.of(module).usersOf(member.in(), member.method());
        if (!mappers.isEmpty()) {
            return mappers.stream().map(each -> new Key(each, false));
        } else if (member.field().isPresent()) {
            return member.field().filter(field -> field.isPrivate() || field.isFinal()).stream()
                    .flatMap(field -> usages.reads(new KnownField(member.in(), field)))
                    .map(use -> new Key(usages.user(use), false));
        }
        boolean isPrivate = member.method().isPrivate();
        return isPrivate || key.returnsSql()
                ? calls(member).stream().map(use -> new Key(usages.user(use), !isPrivate))
                : Stream.empty();
    }

    private List<Mention> calls(Member method) {
        return calls.computeIfAbsent(method, usages::calls);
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
        return new Rights(
                permission,
                one.claims() && other.claims(),
                one.inherited() && other.inherited() && permission instanceof Permission.FencedWrite);
    }

    /** Whether every call of a method is visible, so that its bindings can be checked with each caller's arguments. */
    public boolean isCheckedAtCallers(Member member) {
        Method method = member.method();
        return method.isPrivate()
                && !calls(member).isEmpty()
                && (module.methods().of(member.in(), method.name()).size() == 1 || isOnlyCalled(member))
                && (rights(member).inherited()
                        || method.parameters().stream().anyMatch(each -> mayBeEpoch(each, member.in())));
    }

    /** Whether a method is called, and never used as a method reference. */
    public boolean isOnlyCalled(Member method) {
        return !calls(method).isEmpty() && calls(method).stream().allMatch(use -> use.at() instanceof Expression.Call);
    }

    public boolean mayBeEpoch(Parameter parameter, ProgramIndex.Known in) {
        return EpochTypes.of(module).holdsEpoch(module.qualified(parameter.type(), in));
    }
}
