package dev.fencing.java.flow.evaluation;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.state.EnclosingMember;
import dev.fencing.java.flow.state.MethodState.Assigned;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.strings.Alternative;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.TextExpression;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Collects every string that the private fields of a file can hold. */
final class PrivateFieldStrings {

    private static final int MAX_PASSES = 4;

    private final ProgramIndex module;
    private final SourceFile file;
    private final Map<String, KnownField> fields = new HashMap<>();
    private final Map<String, TextExpression> texts = new HashMap<>();
    private final Set<String> unknown = new HashSet<>();
    private boolean started;

    PrivateFieldStrings(ProgramIndex module, SourceFile file) {
        this.module = module;
        this.file = file;
    }

    /** Whether a field is a private string that only the code of its class assigns. */
    static boolean isTracked(Field field) {
        boolean constant = field.isFinal() && field.initializer().isPresent();
        boolean injected = !field.isFinal() && !field.annotations().isEmpty();
        return field.isPrivate() && !constant && !injected && Names.isTextType(field.type());
    }

    /**
     * Returns the strings of a field if all are known. During the analysis it returns those found so far, which
     * {@code sql = sql.formatted(prefix)} needs.
     */
    Optional<TextExpression> text(KnownField field) {
        if (!started) {
            started = true;
            if (!new Budget().attempt(() -> solve(new Usages(module)))) {
                texts.clear();
            }
        }
        return Optional.ofNullable(texts.get(field.qualifiedName()));
    }

    private void solve(Usages usages) {
        for (Known in : Known.in(file)) {
            in.fields()
                    .filter(known ->
                            isTracked(known.field()) && !isAllowed(known.field().annotations()))
                    .filter(field -> usages.reads(field).findAny().isPresent()
                            && usages.accesses(field)
                                    .noneMatch(use -> use.at() instanceof Expression.Select other
                                            && !Trees.isThis(other.target())))
                    .forEach(field -> fields.put(field.qualifiedName(), field));
        }
        // Dropping a field with an unknown value can make other fields unknown.
        for (int pass = 0; pass < MAX_PASSES && !fields.isEmpty(); pass++) {
            evaluate(usages);
            if (!fields.keySet().removeAll(unknown)) {
                return;
            }
            texts.clear();
        }
    }

    private void evaluate(Usages usages) {
        Set<Member> writers = new HashSet<>();
        for (KnownField field : fields.values()) {
            usages.writes(field).forEach(write -> writers.add(write.member()));
            field.field()
                    .initializer()
                    .ifPresent(value -> add(
                            field, new FieldValues(module).evaluator(field.in()).read(value)));
        }
        List<Assigned> assigned = new ArrayList<>();
        for (Known in : Known.in(file)) {
            assigned.addAll(EvaluatedBody.inInitializers(module, in));
            for (Method method : in.type().methods()) {
                if (writers.contains(new Member(in, method))) {
                    assigned.addAll(assignedIn(in, method));
                }
            }
        }
        assigned.forEach(each -> each.field()
                .filter(field -> fields.containsKey(field.qualifiedName()))
                .ifPresent(field -> add(field, each.value())));
        Set<Span> evaluated = assigned.stream().map(each -> each.at().span()).collect(Collectors.toSet());
        fields.values().stream()
                .filter(field -> !usages.writes(field).stream()
                        .allMatch(write -> evaluated.contains(write.at().span())))
                .forEach(field -> unknown.add(field.qualifiedName()));
    }

    private List<Assigned> assignedIn(Known in, Method method) {
        // An @ExecutesSql argument is checked at the call site, so it adds nothing here.
        List<Value> arguments = method.parameters().stream()
                .map(each -> module.names(file).has(each.annotations(), "ExecutesSql")
                        ? new Value.Text(new TextExpression.Nothing())
                        : Value.unknown())
                .toList();
        List<Assigned> assigned = EvaluatedBody.of(
                        module, EnclosingMember.unchecked(in, Optional.of(method), Set.of()), arguments)
                .body()
                .assigned();
        return isAllowed(method.annotations())
                ? assigned.stream().map(Assigned::unknown).toList()
                : assigned;
    }

    /** SQL under an allowance must be checked where the allowance applies. */
    private boolean isAllowed(List<Annotation> annotations) {
        return module.names(file).has(annotations, "UnfencedWriteAllowed");
    }

    private void add(KnownField field, Value value) {
        if (value instanceof Value.Text text && Expansion.strings(text.text()).noneMatch(Alternative::isUnknown)) {
            texts.merge(field.qualifiedName(), text.text(), TextExpression::either);
        } else if (!value.isNull()) {
            unknown.add(field.qualifiedName());
        }
    }
}
