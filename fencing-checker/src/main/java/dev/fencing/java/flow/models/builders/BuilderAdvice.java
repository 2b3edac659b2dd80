package dev.fencing.java.flow.models.builders;

import dev.fencing.finding.Finding;
import dev.fencing.finding.FixKind;
import dev.fencing.finding.Provenance;
import dev.fencing.java.flow.state.EnclosingMember;
import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sql.Verbs;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.FencedTable.Comparison;
import dev.fencing.sqlrules.message.Language;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Words a fix in the API of a query builder. */
public final class BuilderAdvice {

    private static final Pattern LAST_ARGUMENT = Pattern.compile("([\\w.]++)\\s*+\\)$");

    private final FencedTable table;
    private final String token;
    private final boolean hasToken;
    private final SourceFile file;

    /** {@code place} is where the statement is put together, which may be given the claim's token. */
    public BuilderAdvice(FencedTable table, EnclosingMember place) {
        this.table = table;
        this.token = token(place).orElse("epoch");
        this.hasToken = token(place).isPresent();
        this.file = place.in().file();
    }

    /** For a finding at a bound value, {@code bound}, that is not the epoch. The rest of the statement is right. */
    public Finding replacingValue(Finding finding, Provenance bound) {
        if (!hasToken) {
            return finding.saying(
                            finding.message(),
                            "Pass the claim to this method, as a FencingToken or a "
                                    + Language.of(file.path()).epochType() + ", and bind its epoch.")
                    .fixedBy(FixKind.TAKE_EPOCH);
        }
        String value = file.written(new Span(finding.start(), finding.end()));
        // If the value is inside a map or comes from a helper method, the finding covers more code than the value, so
        // the fix cannot name the text to replace.
        return finding.saying(
                finding.message(),
                bound.equals(new Provenance.Other(value))
                        ? "Replace " + value + " with " + token + " wherever it stands for the epoch."
                        : "Bind " + token + " instead of that value.");
    }

    /** For jOOQ. {@code written} is the source of the call that starts the statement. */
    String forTables(String statement, String written) {
        String name = table.name().name();
        String constant = name.toUpperCase(Locale.ROOT);
        boolean isUpsert = statement.contains(" DO UPDATE SET ");
        boolean isGenerated = written.contains(constant) || (!isUpsert && statement.contains(name + "."));
        // Once an upsert has a condition, a field without its table is ambiguous, on PostgreSQL and on MySQL.
        String quoted = "\"" + table.epochColumn() + "\"";
        String column = isGenerated
                ? constant + "." + table.epochColumn().toUpperCase(Locale.ROOT)
                : field() + "(" + (isUpsert ? "DSL.name(\"" + name + "\", " + quoted + ")" : quoted) + ", "
                        + Language.of(file.path()).classArgument("Long") + ")";
        String compares = column + (isStrict() ? ".lt(" : ".le(") + token + ")";
        if (isUpsert) {
            return "Use .set(" + column + ", " + token + ") in the new row and last in the update. Add "
                    + (isRestricted(statement) ? ".and(" : ".where(") + compares + ")."
                    + (isGenerated ? "" : " Qualify each field likewise.");
        } else if (statement.startsWith("INSERT")) {
            return "Add .set(" + column + ", " + token + "), or " + column + " to its columns and " + token
                    + " to each row of its values.";
        }
        return added(
                statement,
                table.epochColumn(),
                ".set(" + column + ", " + token + ")",
                (isRestricted(statement) ? ".and(" : ".where(") + compares + ")");
    }

    /** For QueryDSL. {@code written} is the source of the call whose last argument is the entity. */
    String forPaths(String statement, String attribute, String written) {
        Matcher path = LAST_ARGUMENT.matcher(written);
        String epoch = (path.find() ? path.group(1) : "path") + "." + attribute;
        String compares = epoch + (isStrict() ? ".lt(" : ".loe(") + token + ")";
        // A statement on a table names the column, and one on an entity its attribute.
        return added(
                statement,
                statement.contains(table.epochColumn()) ? table.epochColumn() : attribute,
                ".set(" + epoch + ", " + token + ")",
                ".where(" + compares + ")");
    }

    /** For MyBatis-Plus. */
    String forWrappers(String statement) {
        String epoch = "(\"" + table.epochColumn() + "\", " + token + ")";
        return added(statement, table.epochColumn(), ".set" + epoch, (isStrict() ? ".lt" : ".le") + epoch);
    }

    /**
     * For JPA's criteria.
     *
     * @param attribute the one that holds the epoch
     */
    String forEntities(String statement, String attribute) {
        String compares =
                (isStrict() ? "lessThan" : "lessThanOrEqualTo") + "(root.get(\"" + attribute + "\"), " + token + ")";
        return added(
                statement,
                attribute,
                "set(\"" + attribute + "\", " + token + ")",
                "where(" + (isRestricted(statement) ? "…, " : "") + "builder." + compares + ")");
    }

    private String field() {
        return file.imports().stream()
                        .anyMatch(each -> each.isStatic() && each.name().matches("org\\.jooq\\.impl\\.DSL(\\.field)?"))
                ? "field"
                : "DSL.field";
    }

    private boolean isStrict() {
        return table.comparison() == Comparison.STRICT;
    }

    private static boolean isRestricted(String statement) {
        return statement.contains(" WHERE ");
    }

    /** Suggests only the missing parts, or both if they are present but wrong. */
    private static String added(String statement, String epoch, String stores, String compares) {
        int condition = statement.indexOf(" WHERE ");
        String before = condition < 0 ? statement : statement.substring(0, condition);
        List<String> missing = new ArrayList<>();
        if (!statement.startsWith("DELETE") && !before.contains(epoch)) {
            missing.add(stores);
        }
        if (!statement.startsWith("INSERT")
                && (condition < 0 || !statement.substring(condition).contains(epoch))) {
            missing.add(compares);
        }
        if (!missing.isEmpty()) {
            return "Add " + String.join(" and ", missing) + ".";
        }
        if (condition >= 0 && statement.substring(condition).contains(" OR ")) {
            return "Make " + compares
                    + " the last condition: after every OR, and after any other code has received the statement.";
        }
        return statement.startsWith("UPDATE")
                ? "Use " + stores + " and " + compares + "."
                : "Use " + (statement.startsWith("INSERT") ? stores : compares) + ".";
    }

    private static Optional<String> token(EnclosingMember place) {
        List<Parameter> parameters = place.method().map(Method::parameters).orElse(List.of());
        Optional<String> epoch = place.epochs().stream()
                .filter(each -> each < parameters.size())
                .map(each -> parameters.get(each).name())
                .findFirst();
        return epoch.or(() -> parameters.stream()
                .filter(each -> FencingRuntime.TOKEN.endsWith("." + each.type()))
                .map(each -> each.name() + ".epoch()")
                .findFirst());
    }

    String forDynamicSql(String statement) {
        String column = Entities.camelCase(table.epochColumn());
        return added(
                statement,
                table.epochColumn(),
                ".set(" + column + (statement.startsWith("INSERT") ? ").toValue(" : ").equalTo(") + token + ")",
                (isRestricted(statement) ? ".and(" : ".where(") + column
                        + (isStrict() ? ", isLessThan(" : ", isLessThanOrEqualTo(") + token + "))");
    }

    /** The entity that a statement writes: {@code UPDATE Stock SET …}, {@code DELETE FROM Stock}. */
    public static String entity(String statement) {
        return statement
                .replaceFirst("^(?:" + Verbs.ROW_EVENTS.beforeTable() + ") ", "")
                .replaceFirst("\\W.*", "");
    }

    /** Returns the fix in the terms of a library. {@code attribute} holds the epoch if the target is an entity. */
    public String describe(String library, String statement, Optional<String> attribute, String written) {
        String column = table.epochColumn();
        return switch (library) {
            case "QueryDSL" -> forPaths(statement, attribute.orElseGet(() -> Entities.camelCase(column)), written);
            case "MyBatis Dynamic SQL" -> forDynamicSql(statement);
            case "MyBatis-Plus" -> forWrappers(statement);
            case "JPA criteria" -> forEntities(statement, attribute.orElse(column));
            default -> forTables(statement, written);
        };
    }
}
