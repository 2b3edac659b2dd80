package dev.fencing.java.claims.transactions.model;

import dev.fencing.java.claims.transactions.state.Identity;
import dev.fencing.java.libraries.QueryResults;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the field of a claim's class that holds a key column, from the way in which the class is filled.
 *
 * <pre>{@code
 * new Claim(rows.getLong("id"), rows.getLong("order_id"), rows.getLong("epoch"))   // the first field
 * }</pre>
 *
 * <p>The answer only narrows what {@code ClaimKeys} accepts: once the key's field is known, no other field of the claim
 * passes for it.
 */
public final class KeyFields {

    private final TransactionModel model;
    private final ProgramIndex module;
    private final Map<List<String>, Set<Identity.Step>> keys = new HashMap<>();

    KeyFields(TransactionModel model) {
        this.model = model;
        this.module = model.module();
    }

    /** Returns the fields that hold a column; none if nothing shows which do. */
    public Set<Identity.Step> of(String type, String column) {
        return keys.computeIfAbsent(
                List.of(type, column),
                key -> find(type, column).stream().map(Identity.Step::of).collect(Collectors.toSet()));
    }

    /** Returns the fields in which a constructor stores its arguments unchanged, by position. */
    public Map<Integer, KnownField> filledBy(TypedBody caller, Expression.Call call, String type) {
        return filledBy(model.graph(), caller, call, type);
    }

    /** The same without a model of the transactions. */
    public static Map<Integer, KnownField> filledBy(
            CallGraph graph, TypedBody caller, Expression.Call call, String type) {
        ProgramIndex module = graph.module();
        List<KnownField> fields = module.instanceFields(type);
        List<Member> constructors = caller.targets(call);
        Map<Integer, KnownField> filled = new HashMap<>();
        boolean isRecord = module.type(type).filter(Known::isRecord).isPresent();
        if ((isRecord || constructors.isEmpty())
                && fields.size() == call.arguments().size()) {
            fields.forEach(field -> filled.put(filled.size(), field));
        } else if (constructors.size() == 1) {
            TypedBody body = graph.body(constructors.get(0));
            body.syntax()
                    .nodes(Expression.Assignment.class)
                    .forEach(store -> body.types()
                            .ownField(store.target())
                            .ifPresent(field ->
                                    filled.put(graph.parameter(new Mention(body.member(), store.value())), field)));
            filled.keySet()
                    .removeIf(position ->
                            position < 0 || position >= call.arguments().size());
        }
        return filled;
    }

    private List<KnownField> find(String type, String column) {
        List<KnownField> read = new ArrayList<>();
        List<KnownField> ofOtherColumns = new ArrayList<>();
        List<KnownField> claimedBy = new ArrayList<>();
        for (Mention use : module.mentions().find(Names.simple(type)).toList()) {
            if (use.at() instanceof Expression.New made
                    && module.qualified(made.type(), use.member().in()).equals(type)) {
                TypedBody body = model.graph().body(use.member());
                filledBy(body, body.syntax().asCall(made), type).forEach((position, field) -> {
                    for (Expression value :
                            body.syntax().sources().ends(made.arguments().get(position))) {
                        labels(use.member(), value)
                                .forEach(label ->
                                        (isLabelOf(column, label, use.member()) ? read : ofOtherColumns).add(field));
                        if (model.claims(use.member())
                                && model.graph().parameter(new Mention(use.member(), value)) >= 0) {
                            claimedBy.add(field);
                        }
                    }
                });
            }
        }
        if (!read.isEmpty()) {
            return read;
        }
        // A library fills a field from the column of its name. A parameter of the claim may be the key or the worker's
        // name.
        List<KnownField> mapped = module.instanceFields(type).stream()
                .filter(each -> !ofOtherColumns.contains(each) && isMappedTo(column, each.field()))
                .toList();
        boolean hasKeyParameter = claimedBy.stream()
                .anyMatch(each -> Names.unboxed(module.typeOf(each)).equals("long"));
        return mapped.isEmpty() && !hasKeyParameter
                ? List.of()
                : Stream.concat(mapped.stream(), claimedBy.stream()).toList();
    }

    private Stream<String> labels(Member member, Expression value) {
        return Trees.find(value, Expression.Call.class)
                .filter(call -> QueryResults.readsColumn(call.name())
                        && !call.arguments().isEmpty())
                .flatMap(call -> module.strings(call.arguments().get(0), member.in()).stream())
                .filter(label -> !label.chars().allMatch(Character::isDigit));
    }

    /** The query may give the column an alias. */
    private static boolean isLabelOf(String column, String label, Member reader) {
        Pattern alias =
                Pattern.compile("(?i)\\b" + Pattern.quote(column) + "\\s+(?:AS\\s+)?" + Pattern.quote(label) + "\\b");
        return label.equalsIgnoreCase(column)
                || Trees.find(reader.in().type(), Expression.Text.class)
                        .anyMatch(each -> alias.matcher(each.text().text()).find());
    }

    private static boolean isMappedTo(String column, Field field) {
        return Names.snakeCase(field.name()).equalsIgnoreCase(column)
                || field.annotations().stream()
                        .flatMap(each -> Trees.find(each, Expression.Text.class))
                        .anyMatch(each -> each.text().text().equalsIgnoreCase(column));
    }

    /** Whether a method may be the setter of one of some fields. */
    public static boolean mayAssign(Member method, Set<Identity.Step> fields) {
        return fields.stream().anyMatch(each -> each.owner().equals(method.className()))
                && Trees.find(method.method(), Expression.class)
                        .anyMatch(each -> Trees.changedBy(each).isPresent());
    }
}
