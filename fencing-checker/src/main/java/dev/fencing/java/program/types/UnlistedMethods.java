package dev.fencing.java.program.types;

import dev.fencing.java.libraries.EntryTypes;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.values.Callee;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Recognises a call of an {@linkplain EntryTypes entry type's} method that is neither modelled nor listed. */
record UnlistedMethods(BodyTypes types) {

    private static final Set<String> CONSTRUCTORS = Set.of(BodySyntax.CONSTRUCTOR, "super", "this");

    /** Returns what is assumed of a call for which the library tables have no operation. */
    List<Operation> operations(Expression.Call call, String owner) {
        if (call.arguments().isEmpty() || CONSTRUCTORS.contains(call.name())) {
            return List.of();
        }
        List<String> hierarchy = types.module.withSupertypes(owner);
        List<String> entries = hierarchy.stream().filter(EntryTypes::isOne).toList();
        boolean unlisted = !entries.isEmpty()
                && entries.stream().noneMatch(type -> EntryTypes.cannotWrite(type, call.name()))
                && isOfLibrary(call, owner, hierarchy);
        return unlisted ? List.of(new Operation.MayWrite()) : List.of();
    }

    /** A repository or active record also has the methods that its author declares, generates or inherits elsewhere. */
    private boolean isOfLibrary(Expression.Call call, String owner, List<String> hierarchy) {
        Optional<String> declaring =
                call.facts().owner().or(() -> types.callees().of(call).map(Callee::owner));
        if (declaring.isPresent()) {
            return EntryTypes.isOne(declaring.get());
        }
        ProgramIndex module = types.module;
        // An unqualified call may also be a static import.
        return EntryTypes.isOne(owner)
                || (call.receiver().isPresent()
                        && hierarchy.stream().allMatch(types.callees()::isKnown)
                        && module.field(owner, call.name()).isEmpty()
                        && module.field(owner, Names.property(call.name())).isEmpty());
    }
}
