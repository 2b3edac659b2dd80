package dev.fencing.java.jobs.summaries;

import dev.fencing.java.flow.evaluation.EpochObjects;
import dev.fencing.java.flow.models.mybatis.InheritedWrites;
import dev.fencing.java.program.calls.EpochRequirements;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The members and types through which SQL or a claim can leave its file. A use is found by its name and, if the type of
 * its receiver is known, by that too: otherwise one method named {@code get} would select most of an application.
 */
final class ExportedMembers {
    /** A method or field of a class or, without an owner, a type by its simple name. */
    private record Export(String owner, String name) {}

    /** A member that is exported if an expression in its code uses an export. */
    private record Dependent(Member code, Expression use, Export member) {}

    private final ProgramIndex module;
    private final SqlLiterals literals;
    private final Set<String> types = new HashSet<>();
    private final Map<String, Set<String>> owners = new HashMap<>();
    private final Map<String, List<Dependent>> dependents = new HashMap<>();
    private final Map<String, List<Export>> byParameter = new HashMap<>();
    private final Deque<Export> pending = new ArrayDeque<>();

    ExportedMembers(
            ProgramIndex module,
            SqlLiterals literals,
            Predicate<SourceFile> usesFencing,
            Predicate<SourceFile> hasSql) {
        this.module = module;
        this.literals = literals;
        for (SourceFile file : module.files()) {
            boolean fencing = usesFencing.test(file);
            boolean sql = hasSql.test(file);
            Known.in(file).forEach(in -> index(in, fencing, sql));
        }
        CountHelpers.of(module)
                .all()
                .forEach(each -> add(new Export(each.className(), each.method().name())));
        while (!pending.isEmpty()) {
            Export next = pending.pop();
            if (next.owner().isEmpty()) {
                byParameter.getOrDefault(next.name(), List.of()).forEach(this::add);
            }
            for (Dependent each : dependents.getOrDefault(next.name(), List.of())) {
                if (next.owner().isEmpty()
                        || new Usages(module).mayUse(each.code(), each.use(), Set.of(next.owner()))) {
                    add(each.member());
                }
            }
        }
    }

    /** Whether some export has this name. */
    boolean has(String name) {
        return types.contains(name) || owners.containsKey(name);
    }

    /** Whether an expression in a member may use an export. */
    boolean isUsed(Member member, Expression use) {
        String name = name(use);
        return types.contains(name)
                || (owners.containsKey(name) && new Usages(module).mayUse(member, use, owners.get(name)));
    }

    /** Returns the name of the member, or of the created type, that an expression uses. */
    static String name(Expression expression) {
        if (expression instanceof Expression.New created) {
            return Names.simple(created.type());
        }
        return expression instanceof Expression.Call call
                ? call.name()
                : expression instanceof Expression.Reference reference ? reference.name() : Trees.nameOf(expression);
    }

    private void index(Known in, boolean fencing, boolean sql) {
        TypeDeclaration type = in.type();
        if (fencing || EpochTypes.of(module).isRow(type.qualifiedName())) {
            add(new Export("", type.name()));
        }
        for (Field field : type.fields()) {
            if (type.kind() == TypeDeclaration.Kind.RECORD) {
                mayCarry(field.type(), field.arguments(), in, new Export("", type.name()));
            }
            field.initializer()
                    .filter(value -> !(value instanceof Expression.Value))
                    .ifPresent(value -> {
                        Member code = Member.of(new KnownField(in, field));
                        Trees.forEachExpression(
                                value, each -> depend(code, each, new Export(type.qualifiedName(), field.name())));
                    });
        }
        for (Method method : type.methods()) {
            Export export = method.name().equals(BodySyntax.CONSTRUCTOR)
                    ? new Export("", type.name())
                    : new Export(type.qualifiedName(), method.name());
            mayCarry(method.result(), method.resultArguments(), in, export);
            boolean handlesStrings = isString(method.result());
            for (Parameter parameter : method.parameters()) {
                byParameter
                        .computeIfAbsent(Names.simple(parameter.type()), key -> new ArrayList<>())
                        .add(export);
                mayCarry(parameter.type(), parameter.arguments(), in, export);
                handlesStrings |= isString(parameter.type());
            }
            if (fencing
                    || requiresEpoch(new Member(in, method))
                    || method.result().endsWith("Clause")
                    || writesForCallers(in, method)) {
                add(export);
            } else if (sql && handlesStrings) {
                Member code = new Member(in, method);
                Trees.forEachExpression(method, each -> depend(code, each, export));
            }
        }
    }

    /** Whoever passes or gets an object with an epoch is checked for where it comes from. */
    private void mayCarry(String type, List<String> arguments, Known in, Export export) {
        if (EpochTypes.of(module).areInUse()
                && Stream.concat(Stream.of(type), arguments.stream())
                        .anyMatch(
                                each -> new EpochObjects(module).carries(StaticType.of(module.qualified(each, in))))) {
            add(export);
        }
    }

    private boolean requiresEpoch(Member method) {
        Set<Member> requiring =
                EpochRequirements.of(module).named(method.method().name());
        return !requiring.isEmpty()
                && module.methods().namedBodies(module.methods().callee(method)).stream()
                        .anyMatch(requiring::contains);
    }

    private boolean writesForCallers(Known in, Method method) {
        return in.isInterface() && !in.type().supertypes().isEmpty() && new InheritedWrites(module).isOne(in, method);
    }

    private static boolean isString(String type) {
        return type.contains("String") || type.endsWith("CharSequence");
    }

    private void depend(Member code, Expression use, Export member) {
        if (literals.isSql(use)) {
            add(member);
        } else if (!(use instanceof Expression.New) && !name(use).isEmpty()) {
            dependents.computeIfAbsent(name(use), key -> new ArrayList<>()).add(new Dependent(code, use, member));
        }
    }

    private void add(Export export) {
        if (export.owner().isEmpty()
                ? types.add(export.name())
                : owners.computeIfAbsent(export.name(), key -> new HashSet<>()).add(export.owner())) {
            pending.add(export);
        }
    }
}
