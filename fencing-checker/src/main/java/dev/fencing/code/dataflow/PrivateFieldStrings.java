package dev.fencing.code.dataflow;

import dev.fencing.code.resolve.FieldMentions;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.state.EnclosingMember;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.state.MethodState.Assigned;
import dev.fencing.code.tree.Annotation;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.tree.TypeDeclaration;
import dev.fencing.code.value.Value;
import dev.fencing.rule.Bindings.Source;
import dev.fencing.text.Alternative;
import dev.fencing.text.Expansion;
import dev.fencing.text.TextExpression;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Collects every string that the private fields of a file can hold. */
final class PrivateFieldStrings {

    private static final int ROUNDS = 4;

    private final ProgramIndex module;
    private final SourceFile file;
    private final Map<String, KnownField> fields = new HashMap<>();
    private final Map<String, TextExpression> texts = new HashMap<>();
    private final Set<String> open = new HashSet<>();
    private boolean begun;

    PrivateFieldStrings(ProgramIndex module, SourceFile file) {
        this.module = module;
        this.file = file;
    }

    /**
     * The text of a private field, if all that it can hold is known. While that is being found out it is what is known
     * so far: {@code sql = sql.formatted(prefix)} makes a text of the first one.
     */
    Optional<TextExpression> text(KnownField field) {
        if (!begun) {
            begun = true;
            read();
        }
        return Optional.ofNullable(texts.get(field.qualifiedName()));
    }

    private void read() {
        file.types().forEach(this::gather);
        if (fields.isEmpty()) {
            return;
        }
        FieldMentions mentions = new FieldMentions(fields.values());
        file.types().forEach(mentions::see);
        fields.values().removeIf(field -> !mentions.areAllOfThis(field));
        for (int round = 0; round < ROUNDS && !fields.isEmpty(); round++) {
            if (areAllKnown(mentions)) {
                return;
            }
        }
        texts.clear();
    }

    /** Reads what the fields are given, and takes away those of which that is not known: others may be made of them. */
    private boolean areAllKnown(FieldMentions mentions) {
        texts.clear();
        open.clear();
        initial();
        List<Assigned> assigned = new ArrayList<>();
        file.types().forEach(type -> code(type, mentions, assigned));
        assigned.forEach(this::give);
        Set<Span> seen = new HashSet<>();
        assigned.forEach(each -> seen.add(each.at().span()));
        for (KnownField field : fields.values()) {
            if (!seen.containsAll(mentions.assignments(field))) {
                open.add(field.qualifiedName());
            }
        }
        return !fields.keySet().removeAll(open);
    }

    private void gather(TypeDeclaration type) {
        Known in = new Known(file, type);
        type.fields().stream()
                .map(field -> new KnownField(in, field))
                .filter(FieldValues::isGivenText)
                .filter(field -> !isAllowed(field.field().annotations()))
                .forEach(field -> fields.put(field.qualifiedName(), field));
        type.types().forEach(this::gather);
    }

    private void initial() {
        for (KnownField field : fields.values()) {
            field.field()
                    .initializer()
                    .ifPresent(value ->
                            give(field, evaluator(field.in(), Optional.empty()).read(value)));
        }
    }

    /** Reads all code that assigns to one of the fields. */
    private void code(TypeDeclaration type, FieldMentions mentions, List<Assigned> assigned) {
        Known in = new Known(file, type);
        for (Statement.Block block : type.initializers()) {
            if (mentions.isAssigned(consumer -> Trees.forEachExpression(block, consumer))) {
                ExpressionEvaluator evaluator = evaluator(in, Optional.empty());
                evaluator.code().initializer(block);
                assigned.addAll(evaluator.body().assigned());
            }
        }
        for (Method method : type.methods()) {
            if (mentions.isAssigned(consumer -> Trees.forEachExpression(method, consumer))) {
                ExpressionEvaluator evaluator = evaluator(in, Optional.of(method));
                evaluator.code().method(method, parameters(method));
                boolean allowed = isAllowed(method.annotations());
                evaluator.body().assigned().forEach(each -> assigned.add(allowed ? each.unknown() : each));
            }
        }
        type.types().forEach(inner -> code(inner, mentions, assigned));
    }

    /** What is allowed where it stands is judged there. */
    private boolean isAllowed(List<Annotation> annotations) {
        return module.names(file).has(annotations, "UnfencedWriteAllowed");
    }

    private ExpressionEvaluator evaluator(Known in, Optional<Method> method) {
        EnclosingMember nowhere = EnclosingMember.toRead(in, method, Set.of());
        return new ExpressionEvaluator(new MethodState(module, nowhere), new FieldValues(module));
    }

    /** What is passed in is not known here; where the callers are looked at, there is nothing more to know. */
    private List<Value> parameters(Method method) {
        List<Value> values = new ArrayList<>();
        for (Parameter parameter : method.parameters()) {
            boolean given = module.names(file).has(parameter.annotations(), "ExecutesSql");
            values.add(given ? new Value.Text(new TextExpression.Nothing()) : new Value.Plain(new Source.Unknown()));
        }
        return values;
    }

    private void give(Assigned assigned) {
        assigned.field()
                .filter(each -> fields.containsKey(each.qualifiedName()))
                .ifPresent(field -> give(field, assigned.value()));
    }

    private void give(KnownField field, Value value) {
        boolean nothing = value instanceof Value.Plain plain
                && plain.literal().filter("null"::equals).isPresent();
        if (nothing) {
            return;
        }
        if (value instanceof Value.Text text
                && Expansion.of(text.text()).stream().noneMatch(Alternative::isUnknown)) {
            texts.merge(field.qualifiedName(), text.text(), TextExpression::either);
        } else {
            open.add(field.qualifiedName());
        }
    }
}
