package dev.fencing.java.checks.epochs;

import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.flow.evaluation.EpochObjects;
import dev.fencing.java.jobs.paths.CodeSummaryBuilder;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Tells which findings of a file are about the same epoch, so that the reports can show them as one. It traces a value
 * back through variables, accessors and private methods. No verdict depends on the answer.
 */
public record EpochOrigins(ProgramIndex module, SourceFile file) {

    /** Adds the origin to a finding that stands at an epoch. One about SQL may stand at its statement instead. */
    public Finding addTo(Finding finding) {
        boolean isAtEpoch = (finding.rule() == Rule.EpochNotFromClaim || finding.rule() == Rule.UnverifiableEpoch)
                && finding.identity().statement().isEmpty();
        return isAtEpoch ? addTo(finding, new Span(finding.start(), finding.end())) : finding;
    }

    /** Adds the origin of the value at a range to a finding. */
    public Finding addTo(Finding finding, Span epoch) {
        CodeSummaryBuilder summaries = CodeSummaryBuilder.of(CallGraph.of(module));
        return summaries
                .expression(file, epoch)
                .flatMap(use -> Budget.separately(() -> origin(use)))
                .flatMap(origin ->
                        summaries.summarised(finding, file).identity().code().map(code -> code.ofEpoch(origin)))
                .map(finding::in)
                .orElse(finding);
    }

    /** Names the places at which the steps back from a use end, and the fields that are read on the way. */
    private String origin(Mention use) {
        Set<String> ends = new TreeSet<>();
        Set<String> fields = new TreeSet<>();
        Worklist<Mention> pending = Worklist.byIdentity(use, Mention::at);
        for (Mention next : pending) {
            Budget.spend(10);
            TypedBody body = CallGraph.of(module).body(next.member());
            Optional<KnownField> field = fieldOf(body, next.at());
            List<Mention> sources = sources(
                            body, next, field.filter(each -> !each.isStatic()).isPresent())
                    .toList();
            sources.forEach(pending::add);
            if (sources.isEmpty()) {
                ends.add(field.map(KnownField::qualifiedName).orElseGet(() -> end(body, next, !fields.isEmpty())));
            } else {
                // An object and the epoch that it holds are one origin.
                field.filter(each -> !new EpochObjects(module).isEpoch(each))
                        .ifPresent(each -> fields.add(each.field().name()));
            }
        }
        return ends + " " + fields;
    }

    private Stream<Mention> sources(TypedBody body, Mention use, boolean readsField) {
        BodySyntax syntax = body.syntax();
        Member member = use.member();
        Expression value = use.at();
        // A variable that is assigned again holds another epoch from there on.
        Optional<Expression> assigned = syntax.sources().lastAssigned(value);
        int parameter = CallGraph.of(module).parameter(use);
        Stream<Expression> sources;
        if (assigned.isPresent()) {
            sources = assigned.stream();
        } else if (parameter >= 0 && member.method().isPrivate()) {
            return CallGraph.of(module).arguments(member, parameter);
        } else if (readsField || unwrapsOptional(body, value)) {
            sources = Stream.of(body.receiver(value)).filter(each -> !Trees.isThis(each));
        } else {
            sources = syntax.sources().operands(value).stream();
        }
        return sources.map(each -> new Mention(member, each));
    }

    private static Optional<KnownField> fieldOf(TypedBody body, Expression value) {
        if (!(value instanceof Expression.Call call)) {
            return Trees.nameOf(value).isEmpty()
                            || body.syntax().variable(value).isPresent()
                    ? Optional.empty()
                    : body.field(value);
        }
        return call.arguments().isEmpty() ? body.returnedField(call) : Optional.empty();
    }

    private static boolean unwrapsOptional(TypedBody body, Expression value) {
        return value instanceof Expression.Call call
                && call.arguments().isEmpty()
                && Names.simple(body.owner(call)).equals("Optional");
    }

    private String end(TypedBody body, Mention end, boolean fieldIsRead) {
        int position = CallGraph.of(module).parameter(end);
        if (position >= 0 && fieldIsRead) {
            // One annotation on that field mends every method that takes such an object.
            List<Parameter> parameters = end.member().method().parameters();
            String type = parameters.get(position).type();
            return type + " "
                    + parameters.subList(0, position).stream()
                            .filter(each -> each.type().equals(type))
                            .count();
        }
        return body.syntax()
                .variable(end.at())
                .map(LocalVariable::span)
                .orElse(end.at().span())
                .toString();
    }
}
