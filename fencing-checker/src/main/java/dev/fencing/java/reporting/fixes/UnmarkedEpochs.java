package dev.fencing.java.reporting.fixes;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.flow.evaluation.EpochFields;
import dev.fencing.java.jobs.execution.Components;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the parameters and fields that carry a value to an epoch column, but lack {@code @FencingEpoch}. It serves only
 * the text of a fix: once they are marked, the check judges what their callers pass.
 */
final class UnmarkedEpochs {

    private final CallGraph graph;
    private final ProgramIndex module;
    private final Set<String> places = new LinkedHashSet<>();
    private final Worklist<Mention> pending = Worklist.of(List.of());

    private boolean hasOtherValue;

    private UnmarkedEpochs(CallGraph graph) {
        this.graph = graph;
        this.module = graph.module();
    }

    /**
     * Describes each declaration on the way of these values, as in "the parameter epoch of Outbox.complete". There are
     * none if a value is plainly no epoch of a claim, because marks would then not be enough.
     */
    static List<String> behind(CallGraph graph, Collection<EpochOperands.Operand> operands) {
        UnmarkedEpochs search = new UnmarkedEpochs(graph);
        for (EpochOperands.Operand operand : operands) {
            if (operand instanceof EpochOperands.InBody value) {
                search.pending.add(value.at());
            } else if (operand instanceof EpochOperands.OfMethod parameter) {
                search.parameter(parameter.method(), parameter.position());
            } else if (operand instanceof EpochOperands.OfObject property) {
                search.field(property.field());
            }
        }
        for (Mention value : search.pending) {
            search.trace(value);
        }
        return search.hasOtherValue ? List.of() : List.copyOf(search.places);
    }

    private void trace(Mention value) {
        TypedBody body = graph.body(value.member());
        for (Expression end : body.syntax().sources().ends(value.at())) {
            int position = graph.parameter(new Mention(value.member(), end));
            if (position >= 0) {
                parameter(value.member(), position);
            } else if (end instanceof Expression.Value || end instanceof Expression.Text) {
                // A null only says that there is no claim yet.
                if (!Trees.isLiteral(end, "null")) {
                    hasOtherValue = true;
                }
            } else if (end instanceof Expression.Call call
                    && call.arguments().isEmpty()
                    && holdsEpoch(body.type(body.receiver(call)).name())) {
                // A conversion, such as ticket.toString().
                pending.add(new Mention(value.member(), body.receiver(call)));
            } else if (end instanceof Expression.Call call
                    && body.operations(call).stream().anyMatch(Operation::isSink)) {
                // An epoch that is read again may be the successor's.
                hasOtherValue = true;
            } else if (body.syntax().variable(end).isEmpty()) {
                body.types().property(end, body.types().owners(end).stream()).ifPresent(this::field);
            }
        }
    }

    private void parameter(Member method, int position) {
        Callee callee = module.methods().callee(method);
        // If the method has its claim's epoch, then the wrong value is bound, and a mark would only hide that.
        if (callee.epochs().isEmpty()
                && callee.parameterTypes().stream().noneMatch(EpochFields.of(module)::holdsClaim)
                && holdsEpoch(callee.parameterTypes().get(position))) {
            places.add("the parameter "
                    + method.method().parameters().get(position).name() + " of " + method.sourceName());
            graph.arguments(method, position).forEach(pending::add);
        }
    }

    private void field(KnownField field) {
        String owner = field.in().type().qualifiedName();
        EpochTypes types = EpochTypes.of(module);
        // A bean's field, such as the name of its host, outlives every claim.
        if (Components.of(graph).contains(owner)) {
            hasOtherValue = true;
        }
        // A row's class needs no mark.
        boolean isCarrier = module.type(owner).isPresent()
                && holdsEpoch(module.typeOf(field))
                && field.field().initializer().isEmpty()
                && Entities.of(module).below(owner).isEmpty()
                && !(types.isRow(owner) && types.isEpochColumn(field.field()))
                && !EpochFields.of(module).holdsClaim(owner);
        Optional<String> kind = field.in().isRecord()
                ? Optional.of("the component ")
                : Optional.of("the constructor's parameter for ")
                        .filter(any -> module.methods().of(field.in(), BodySyntax.CONSTRUCTOR).stream()
                                .flatMap(each -> each.parameters().stream())
                                .anyMatch(
                                        each -> each.name().equals(field.field().name())));
        if (isCarrier) {
            kind.ifPresent(each -> places.add(each + field.field().name() + " of " + Names.simple(owner)));
        }
    }

    private boolean holdsEpoch(String type) {
        return EpochTypes.of(module).holdsEpoch(type);
    }
}
