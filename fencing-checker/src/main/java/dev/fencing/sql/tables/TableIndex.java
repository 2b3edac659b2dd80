package dev.fencing.sql.tables;

import dev.fencing.sql.tables.FencedTable.Comparison;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads and writes the table index, which is stored in a jar at {@link #PATH}. Through it, the tables that a module
 * declares also apply to every module that has the jar on its class path.
 *
 * <p>The first line names the format. Each further line describes one table in tab-separated fields; a tab, line break
 * or backslash in a name is escaped with a backslash. An unknown line is an error and is never skipped, because it may
 * declare a table that would then be unprotected.
 *
 * <p>New kinds of line can therefore be added without a new version: older releases reject them.
 */
public final class TableIndex {

    /** The path of the index inside a jar. */
    public static final String PATH = "META-INF/fencing/tables";

    private static final String HEADER = "fencing-tables 1";
    private static final int FIELDS = 7;
    private static final String TRANSACTION = "transaction";
    private static final String ONE_JOB = "one-job";
    private static final String REQUESTS = "requests";
    private static final String QUOTED = "quoted";
    private static final String ENTITY = "entity";
    private static final String FENCED = "fenced";
    private static final String CLAIM = "claim";
    private static final String KEY = "key";
    private static final String HOLDER = "holder";
    private static final String TICKET = "ticket";
    private static final String EXPIRY = "expiry";
    private static final String HEARTBEAT = "heartbeat";

    private TableIndex() {}

    /** Returns the index for these declarations. */
    public static String write(Declarations declarations) {
        List<TableName> quoted = Stream.concat(
                        declarations.fenced().stream().map(FencedTable::name),
                        declarations.claims().stream().map(ClaimTable::name))
                .filter(name -> !declarations.spelling(name).equals(Spelling.UNQUOTED))
                .toList();
        StringBuilder text = new StringBuilder(HEADER).append('\n');
        for (FencedTable table : declarations.fenced()) {
            line(
                    text,
                    table.hasEpochColumn() ? FENCED : TRANSACTION,
                    table.name(),
                    table.epochColumn(),
                    table.comparison().name(),
                    table.sequenceColumn().orElse(""),
                    table.repository().orElse(""));
            if (table.oneJobPerRow()) {
                line(text, ONE_JOB, table.name());
            }
            if (table.requestsMayWrite()) {
                line(text, REQUESTS, table.name());
            }
        }
        for (ClaimTable table : declarations.claims()) {
            line(
                    text,
                    CLAIM,
                    table.name(),
                    table.epochColumn(),
                    table.statusColumn(),
                    String.join("\n", table.claimedStatuses()),
                    table.leaseColumn());
            table.holderColumn().ifPresent(column -> line(text, HOLDER, table.name(), column));
            if (table.leaseKind() != ClaimTable.LeaseKind.UNKNOWN) {
                line(text, table.hasHeartbeat() ? HEARTBEAT : EXPIRY, table.name());
            }
            if (table.hasTicket()) {
                line(text, TICKET, table.name());
            }
            for (String column : table.declaredKey()) {
                line(text, KEY, table.name(), column);
            }
        }
        for (TableName name : quoted) {
            Spelling spelling = declarations.spelling(name);
            line(
                    text,
                    QUOTED,
                    name,
                    spelling.schema().orElse(""),
                    spelling.table().orElse(""),
                    spelling.epochColumn().orElse(""),
                    spelling.sequenceColumn().orElse(""));
        }
        for (TableName name : declarations.names()) {
            declarations.entity(name).filter(entity -> !entity.isOnly(name)).ifPresent(entity -> {
                String schema = entity.schema().map(Identifier::toString).orElse("");
                String kind = entity.kind() == EntityName.Kind.JPA
                        ? ""
                        : entity.kind().name();
                line(text, ENTITY, name, schema, entity.table().toString(), entity.declared() ? "declared" : "", kind);
            });
        }
        return text.toString();
    }

    /**
     * Parses an index.
     *
     * @param text the content of the index
     * @throws DeclarationException if a line is invalid
     */
    public static Declarations read(String text) {
        List<String> lines = text.lines().filter(line -> !line.isBlank()).toList();
        if (lines.isEmpty() || !lines.get(0).equals(HEADER)) {
            throw new DeclarationException("The index " + PATH + " does not begin with '" + HEADER
                    + "': use the same version of Fencing in all modules.");
        }
        Map<TableName, Spelling> spellings = new HashMap<>();
        Map<TableName, EntityName> entities = new HashMap<>();
        Map<TableName, List<String>> keys = new HashMap<>();
        Map<TableName, String> holders = new HashMap<>();
        Map<TableName, ClaimTable.LeaseKind> leases = new HashMap<>();
        Set<TableName> ofOneJob = new HashSet<>();
        Set<TableName> withRequests = new HashSet<>();
        Set<TableName> withTicket = new HashSet<>();
        List<FencedTable> fenced = new ArrayList<>();
        List<ClaimTable> claims = new ArrayList<>();
        for (String line : lines.subList(1, lines.size())) {
            List<String> fields = fields(line);
            if (fields.size() != FIELDS) {
                throw unknown(line);
            }
            TableName name = new TableName(optional(fields.get(1)), fields.get(2));
            switch (fields.get(0)) {
                case FENCED, TRANSACTION ->
                    fenced.add(new FencedTable(
                            name,
                            fields.get(3),
                            comparison(fields.get(4), line),
                            optional(fields.get(5)),
                            optional(fields.get(6)),
                            fields.get(0).equals(FENCED) ? FencedTable.Fence.EPOCH : FencedTable.Fence.TRANSACTION));
                case QUOTED ->
                    spellings.put(
                            name,
                            new Spelling(
                                    optional(fields.get(3)),
                                    optional(fields.get(4)),
                                    optional(fields.get(5)),
                                    optional(fields.get(6))));
                case CLAIM ->
                    claims.add(new ClaimTable(
                            name,
                            fields.get(3),
                            fields.get(4),
                            List.of(fields.get(5).split("\n")),
                            fields.get(6)));
                case ENTITY ->
                    entities.put(
                            name,
                            new EntityName(
                                    optional(fields.get(3)).map(Identifier::parse),
                                    Identifier.parse(fields.get(4)),
                                    !fields.get(5).isEmpty(),
                                    kind(fields.get(6), line)));
                case TICKET -> withTicket.add(name);
                case ONE_JOB -> ofOneJob.add(name);
                case REQUESTS -> withRequests.add(name);
                case EXPIRY -> leases.put(name, ClaimTable.LeaseKind.EXPIRY);
                case HEARTBEAT -> leases.put(name, ClaimTable.LeaseKind.HEARTBEAT);
                case HOLDER -> holders.put(name, fields.get(3));
                case KEY ->
                    keys.computeIfAbsent(name, table -> new ArrayList<>()).add(fields.get(3));
                default -> throw unknown(line);
            }
        }
        fenced.replaceAll(table -> ofOneJob.contains(table.name()) ? table.withOneJobPerRow() : table);
        fenced.replaceAll(table -> withRequests.contains(table.name()) ? table.withRequests() : table);
        claims.replaceAll(table -> table.withKey(keys.getOrDefault(table.name(), List.of()))
                .withTicket(withTicket.contains(table.name()))
                .withHolder(Optional.ofNullable(holders.get(table.name())))
                .withLease(leases.getOrDefault(table.name(), ClaimTable.LeaseKind.UNKNOWN)));
        return new Declarations(fenced, claims, spellings).withEntities(entities);
    }

    /** Appends a line. Every line has the same number of fields, so missing values are written as empty ones. */
    private static void line(StringBuilder text, String kind, TableName table, String... values) {
        List<String> fields = new ArrayList<>(List.of(kind, table.schema().orElse(""), table.name()));
        fields.addAll(List.of(values));
        fields.addAll(Collections.nCopies(FIELDS - fields.size(), ""));
        text.append(fields.stream().map(TableIndex::escaped).collect(Collectors.joining("\t")))
                .append('\n');
    }

    private static String escaped(String field) {
        return field.replace("\\", "\\\\")
                .replace("\t", "\\t")
                .replace("\n", "\\n")
                .replace("\r", "\\r");
    }

    private static List<String> fields(String line) {
        List<String> fields = new ArrayList<>();
        StringBuilder field = new StringBuilder();
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (c == '\t') {
                fields.add(field.toString());
                field.setLength(0);
            } else if (c == '\\' && i + 1 < line.length()) {
                i++;
                field.append(
                        switch (line.charAt(i)) {
                            case 't' -> '\t';
                            case 'n' -> '\n';
                            case 'r' -> '\r';
                            default -> line.charAt(i);
                        });
            } else {
                field.append(c);
            }
        }
        fields.add(field.toString());
        return fields;
    }

    private static Optional<String> optional(String field) {
        return field.isEmpty() ? Optional.empty() : Optional.of(field);
    }

    private static Comparison comparison(String field, String line) {
        for (Comparison comparison : Comparison.values()) {
            if (comparison.name().equals(field)) {
                return comparison;
            }
        }
        throw unknown(line);
    }

    private static EntityName.Kind kind(String field, String line) {
        return Stream.of(EntityName.Kind.values())
                .filter(kind -> kind.name().equals(field.isEmpty() ? "JPA" : field))
                .findFirst()
                .orElseThrow(() -> unknown(line));
    }

    private static DeclarationException unknown(String line) {
        return new DeclarationException("The index " + PATH + " has the invalid line '" + line.replace('\t', ' ')
                + "': use the same version of Fencing in all modules.");
    }
}
