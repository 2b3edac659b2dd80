package dev.fencing.input.liquibase;

import dev.fencing.input.file.Region;
import dev.fencing.input.format.DocumentNode;
import dev.fencing.input.format.TextFile;
import dev.fencing.sql.SqlText;
import dev.fencing.sqlrules.check.UnreadPart;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.MappingIterator;
import tools.jackson.dataformat.csv.CsvMapper;
import tools.jackson.dataformat.csv.CsvReadFeature;
import tools.jackson.dataformat.csv.CsvSchema;

/**
 * Translates Liquibase's {@code loadData} to a single {@code INSERT}, and {@code loadUpdateData} to a single
 * {@code REPLACE}, with the columns of the CSV file. One row of placeholder values represents all rows of the file.
 */
final class LoadData {

    private static final String ANY_VALUE = "'loaded'";

    private LoadData() {}

    static boolean isLoadData(DocumentNode change) {
        return change.name().equals("loadData") || change.name().equals("loadUpdateData");
    }

    /** Returns the SQL of a change. Reports show it with the change's placeholders. */
    static SqlText keepingPlaceholders(DocumentNode change, Optional<TextFile> csv, Consumer<UnreadPart> unread) {
        SqlText written = sql(change.map(SqlText::withPlaceholders), csv, reportedBelow -> {});
        return sql(change, csv, unread).writtenAs(written.text());
    }

    private static SqlText sql(DocumentNode change, Optional<TextFile> csv, Consumer<UnreadPart> unread) {
        Map<String, String> values = new LinkedHashMap<>();
        if (csv.isPresent()) {
            try {
                values.putAll(columns(change, csv.get().text()));
            } catch (JacksonException e) {
                unread.accept(Region.of(csv.get())
                        .unread(
                                UnreadPart.Kind.EXECUTED,
                                "",
                                "This file is not valid CSV.",
                                "Correct it, or set separator and quotchar on the change."));
            }
        }
        boolean unknown = values.isEmpty();
        for (DocumentNode column : LiquibaseSql.columns(change)) {
            Optional<String> fixed =
                    LiquibaseRows.assigned(column).or(() -> LiquibaseRows.literal(column, "defaultValue"));
            if (!isSkipped(column) && (unknown || fixed.isPresent())) {
                column.value("name")
                        .ifPresent(name -> values.merge(
                                name, fixed.orElse(ANY_VALUE), (one, other) -> one.equals(other) ? one : ANY_VALUE));
            }
        }
        String rows = values.isEmpty()
                ? " VALUES (" + SqlText.HOLE + ")"
                : " (" + String.join(", ", values.keySet()) + ") VALUES (" + String.join(", ", values.values()) + ")";
        return LiquibaseSql.at(
                change,
                (change.name().equals("loadData") ? "INSERT" : "REPLACE") + " INTO " + LiquibaseSql.table(change)
                        + rows);
    }

    /**
     * Maps each column of the CSV file to one SQL value that represents all its rows: {@code 0} if every value is 0 or
     * empty, and otherwise {@link #ANY_VALUE}. Zero is distinguished because a migration may insert rows into a fenced
     * table only with epoch 0.
     */
    private static Map<String, String> columns(DocumentNode change, String text) {
        CsvSchema schema = CsvSchema.emptySchema()
                .withColumnSeparator(character(change, "separator", ','))
                .withQuoteChar(character(change, "quotchar", '"'))
                .withEscapeChar('\\');
        String comment = change.sql("commentLineStartsWith").map(SqlText::text).orElse("#");
        List<String> header = List.of();
        Set<Integer> nonZero = new HashSet<>();
        try (MappingIterator<List<String>> rows = new CsvMapper()
                .readerForListOf(String.class)
                .with(schema)
                .withFeatures(CsvReadFeature.WRAP_AS_ARRAY, CsvReadFeature.SKIP_EMPTY_LINES, CsvReadFeature.TRIM_SPACES)
                .readValues(text)) {
            while (rows.hasNextValue()) {
                List<String> row = rows.nextValue();
                if (row.isEmpty() || (!comment.isEmpty() && row.get(0).startsWith(comment))) {
                    continue;
                }
                if (header.isEmpty()) {
                    header = row;
                } else {
                    IntStream.range(0, row.size())
                            .filter(i -> !row.get(i).isEmpty() && !row.get(i).equals("0"))
                            .forEach(nonZero::add);
                }
            }
        }
        Map<String, String> values = new LinkedHashMap<>();
        for (int i = 0; i < header.size(); i++) {
            Optional<DocumentNode> column = column(change, header.get(i), i);
            if (column.filter(LoadData::isSkipped).isEmpty()) {
                values.put(
                        column.flatMap(node -> node.value("name"))
                                .orElse(header.get(i))
                                .replaceAll("[^\\p{L}\\w]|^$", "_"),
                        nonZero.contains(i) ? ANY_VALUE : "0");
            }
        }
        return values;
    }

    private static Optional<DocumentNode> column(DocumentNode change, String header, int index) {
        return LiquibaseSql.columns(change).stream()
                .filter(column -> column.value("index")
                        .map(String.valueOf(index)::equals)
                        .orElseGet(() -> column.value("header")
                                .or(() -> column.value("name"))
                                .orElse("")
                                .equalsIgnoreCase(header)))
                .findFirst();
    }

    private static boolean isSkipped(DocumentNode column) {
        return column.value("type").orElse("").equalsIgnoreCase("skip");
    }

    private static char character(DocumentNode change, String name, char otherwise) {
        String value = change.sql(name).map(SqlText::text).orElse("").replace("\\t", "\t");
        return value.isEmpty() ? otherwise : value.charAt(0);
    }
}
