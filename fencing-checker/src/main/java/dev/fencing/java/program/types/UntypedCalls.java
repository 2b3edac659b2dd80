package dev.fencing.java.program.types;

import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.UpdatableRecords;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.StoredRecords;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Guesses the calls of jOOQ and JPA whose receiver has no known type, so that their writes are not missed. */
record UntypedCalls(BodyTypes types) {

    private static final Pattern ROOT_PACKAGE = Pattern.compile("(?:\\p{Ll}\\w*+\\.){1,2}");

    List<Operation> operations(Expression.Call call) {
        if (call.receiver().isEmpty()) {
            return List.of();
        }
        if (call.arguments().isEmpty()) {
            List<Operation> writes = Libraries.ALL.operations(UpdatableRecords.ANY, call.name());
            return !writes.isEmpty() && mayBeRecord(call) ? writes : List.of();
        }
        if (Libraries.ALL.sinksNamed(call.name()).contains(new Operation.PreparesNamed())) {
            // No other library has a method such as createNamedQuery(), and the name of a query does not look like SQL.
            return List.of(new Operation.PreparesNamed());
        }
        List<Operation> writes = UpdatableRecords.writesOfContext(call.name());
        return !writes.isEmpty()
                        && (UpdatableRecords.identifiesContext(call.name())
                                || isGenerated(call.arguments().get(0)))
                ? writes
                : mayPassEntity(call) ? List.of(new Operation.MayWrite()) : List.of();
    }

    /** Whether the receiver may be a session or repository that writes the argument. */
    private boolean mayPassEntity(Expression.Call call) {
        return call.arguments().size() == 1
                && LibraryTypes.isUsualWrite(call.name())
                && !LibraryTypes.isWrapped(call.name())
                && Entities.of(types.module)
                        .of(types.type(call.arguments().get(0)).content().name())
                        .isPresent()
                && sourceTypes(types.receiver(call)).noneMatch(LibraryTypes::isOfOtherStore)
                && (!call.name().startsWith("remove") || isLentByMissingClass(types.receiver(call)));
    }

    /** Collections have {@code remove} too, so that name counts only on what a missing class passes to a lambda. */
    private boolean isLentByMissingClass(Expression receiver) {
        BodySyntax syntax = types.syntax();
        return syntax.sources().ends(receiver).stream()
                        .flatMap(each -> syntax.variable(each).stream())
                        .flatMap(variable -> syntax.container(variable.declaration()).stream())
                        .anyMatch(Expression.Lambda.class::isInstance)
                && sourceTypes(receiver)
                        .noneMatch(type ->
                                LibraryTypes.isStandard(type) || types.callees().isKnown(type));
    }

    /**
     * Many libraries have {@code delete()} or {@code update()}. In a file that uses jOOQ, such a call counts unless its
     * receiver is known to come from another library. In other files, the receiver must come from a missing class of an
     * application that uses jOOQ.
     */
    private boolean mayBeRecord(Expression.Call call) {
        Expression receiver = types.receiver(call);
        if (StoredRecords.isUsedBy(types.member().in().file(), types.module)) {
            return call.name().equals("store")
                    || origins(receiver).anyMatch(this::isGenerated)
                    || sourceTypes(receiver).noneMatch(this::isOfOtherLibrary);
        }
        return usesJooq(types.module) && sourceTypes(receiver).anyMatch(this::isMissingFromApplication);
    }

    private static boolean usesJooq(ProgramIndex module) {
        return module.shared(
                Boolean.class,
                "uses jOOQ",
                () -> module.files().stream().anyMatch(file -> StoredRecords.isUsedBy(file, module)));
    }

    private Stream<String> sourceTypes(Expression value) {
        return receivers(value).flatMap(each -> types.ofReceiver(each).stream());
    }

    private boolean isOfOtherLibrary(String type) {
        return (LibraryTypes.isStandard(type) || Libraries.ALL.knows(type))
                && !LibraryTypes.hasStoredRecords(type)
                && !Containers.isContainer(type)
                && !type.equals(Names.OBJECT);
    }

    /** The classes of an application share the first two parts of their package, such as {@code com.example}. */
    private boolean isMissingFromApplication(String type) {
        Matcher root = ROOT_PACKAGE.matcher(types.member().className());
        return root.lookingAt()
                && !types.callees().isKnown(type)
                && types.module
                        .names(types.member().in().file())
                        .possible(type)
                        .anyMatch(each -> each.startsWith(root.group()));
    }

    /** Returns the expressions that a value is made from, with their arguments. */
    private Stream<Expression> origins(Expression value) {
        return receivers(value)
                .flatMap(each -> each instanceof Expression.Call step
                        ? Stream.concat(Stream.of(each), step.arguments().stream())
                        : Stream.of(each));
    }

    /** Returns the receivers that a value is made from, or whose elements a lambda receives in it. */
    private Stream<Expression> receivers(Expression value) {
        BodySyntax syntax = types.syntax();
        Stream<Expression> outer = syntax.chain(value)
                .flatMap(each -> syntax.variable(each).stream())
                .flatMap(variable -> syntax.container(variable.declaration()).stream())
                .flatMap(container -> container instanceof Expression.Lambda lambda
                        ? syntax.consumer(lambda).flatMap(Expression.Call::receiver).stream()
                        : container instanceof Statement.Loop loop ? loop.over().stream() : Stream.empty());
        return Stream.concat(Stream.of(value), outer).flatMap(syntax::chain);
    }

    /** Whether an expression is a table constant, or holds records. */
    private boolean isGenerated(Expression value) {
        if (Trees.nameOf(value).matches("\\p{Lu}[\\p{Lu}\\p{Digit}_]*")) {
            return types.owners(value).stream().anyMatch(UpdatableRecords::isGenerated);
        }
        return StoredRecords.isOne(types.type(value).content().name(), types.module)
                && StoredRecords.isUsedBy(types.member().in().file(), types.module);
    }
}
