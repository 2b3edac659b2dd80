package dev.fencing.java.flow.evaluation;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.state.EnclosingMember;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.TextExpression;
import dev.fencing.sql.SqlText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds the methods that only encode run-time data into a string builder, such as those that quote or escape. What they
 * append has very many values and none of them is SQL, so a call is replaced by one hole instead of being evaluated.
 */
final class DataAppenders {

    private record Key(Member method, int builder) {}

    private static final Pattern WORD = Pattern.compile("\\p{L}{2}");

    private final ProgramIndex module;
    private final Map<Key, Boolean> known = new HashMap<>();

    private DataAppenders(ProgramIndex module) {
        this.module = module;
    }

    static DataAppenders of(ProgramIndex module) {
        return module.shared(DataAppenders.class, "", () -> new DataAppenders(module));
    }

    /** Applies a call of such a method to its builder and returns its result; nothing for any other call. */
    Optional<Value> apply(Member callee, List<Value> arguments, Span at) {
        int[] objects = IntStream.range(0, arguments.size())
                .filter(i -> !(arguments.get(i) instanceof Value.Plain))
                .toArray();
        if (objects.length != 1
                || !(arguments.get(objects[0]).current() instanceof Value.Text builder)
                || builder.cells().isEmpty()
                || !appendsData(callee, objects[0])) {
            return Optional.empty();
        }
        Value after = builder.update(new Value.Text(
                builder.text().then(TextExpression.hole(at.start())).then(new TextExpression.Incomplete())));
        return Optional.of(callee.method().isVoid() ? Value.unknown() : after);
    }

    private boolean appendsData(Member method, int builder) {
        Key key = new Key(method, builder);
        // A recursive call finds the preliminary answer, and is evaluated.
        if (known.putIfAbsent(key, false) == null) {
            known.put(key, Budget.separately(() -> summarize(method, builder)).orElse(false));
        }
        return known.getOrDefault(key, false);
    }

    private boolean summarize(Member member, int index) {
        EnclosingMember place = EnclosingMember.unchecked(member.in(), Optional.of(member.method()), Set.of());
        List<Value> arguments = new ArrayList<>(EvaluatedBody.parameters(module, place));
        if (index >= arguments.size()) {
            return false;
        }
        MethodState body = new MethodState(module, place);
        Value empty = new Value.Text(TextExpression.literal("", 0));
        Value builder =
                empty.in(List.of(body.memory().allocate(empty, member.method().span())));
        arguments.set(index, builder);
        EvaluatedBody invocation = EvaluatedBody.of(body, new FieldValues(module), arguments);
        return (member.method().isVoid() || invocation.result().cells().equals(builder.cells()))
                && !body.receiver().isNeeded()
                && !builder.cells().get(0).isShared()
                && body.uses().stream().noneMatch(SqlUse::isRun)
                && builder.current() instanceof Value.Text appended
                && isData(appended.text());
    }

    private static boolean isData(TextExpression text) {
        return Expansion.strings(text).noneMatch(WORD.asPredicate())
                && Expansion.strings(text).anyMatch(each -> each.indexOf(SqlText.HOLE) >= 0)
                && Expansion.allStrings(text).isEmpty();
    }
}
