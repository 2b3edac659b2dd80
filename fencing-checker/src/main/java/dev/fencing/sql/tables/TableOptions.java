package dev.fencing.sql.tables;

import static dev.fencing.sql.tables.FencedTable.Comparison.REENTRANT;
import static dev.fencing.sql.tables.FencedTable.Comparison.STRICT;

import dev.fencing.sql.tables.FencedTable.Comparison;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Parses the table declarations in build options, such as
 * {@code inventory:writer_epoch:STRICT,app.report_line:writer_epoch:REENTRANT:writer_seq} and
 * {@code jobs:lease_epoch:status:claimed|running:lease_expires_at}.
 *
 * <p>A table that is fenced by transactions has no epoch column: {@code ledger:-:TRANSACTION}, or
 * {@code ledger:-:TRANSACTION:requestsMayWrite} if requests need no annotation. A claim table may have no status
 * column: {@code locks:epoch:-:-:held_until}. A ticket takes the place of the epoch column:
 * {@code jobs:ticket=lease_token}.
 *
 * <p>Trailing fields may be omitted, and then have the same defaults as in the annotations. Names may be quoted as in
 * SQL.
 */
public final class TableOptions {

    /** The default epoch column of a fenced table. */
    public static final String EPOCH_COLUMN = "writer_epoch";

    /** The default epoch column of a claim table. */
    public static final String CLAIM_EPOCH_COLUMN = "lease_epoch";

    /** The default status column of a claim table. */
    public static final String STATUS_COLUMN = "status";

    /** The default status of a claimed job. */
    public static final String CLAIMED_STATUS = "claimed";

    /** The default lease column of a claim table. */
    public static final String LEASE_COLUMN = "lease_expires_at";

    /** The value that javac's {@code -XepOpt:name} and Maven's {@code -Dname} pass for an option without a value. */
    private static final String NO_VALUE = "true";

    private static final String REQUESTS = "requestsMayWrite";

    private static final String TICKET = "ticket=";

    private static final String FENCED_FORM = "table:epochColumn:STRICT|REENTRANT:sequenceColumn";
    private static final String CLAIM_FORM =
            "table:epochColumn:statusColumn:claimed|running:leaseColumn:keyColumns:holderColumn:EXPIRY|HEARTBEAT";

    private TableOptions() {}

    /**
     * Parses the {@code tables} and {@code claimTables} options.
     *
     * @param tables the fenced tables, separated by commas; may be blank
     * @param claimTables the claim tables, separated by commas; may be blank
     * @throws DeclarationException if an entry is invalid or a table is declared twice
     */
    public static Declarations parse(String tables, String claimTables) {
        return parse("tables", tables, "claimTables", claimTables);
    }

    /** Parses options that have other names, which the errors then use. */
    public static Declarations parse(String tablesName, String tables, String claimTablesName, String claimTables) {
        Map<TableName, Spelling> spellings = new HashMap<>();
        List<FencedTable> fenced = new ArrayList<>();
        for (Entry entry : entries(tables, new Kind(tablesName, FENCED_FORM, 4))) {
            fenced.add(fenced(entry));
            spellings.put(
                    entry.table(),
                    Spelling.of(
                            entry.fields().get(0),
                            entry.field(1).orElse(""),
                            admitsRequests(entry) ? "" : entry.field(3).orElse("")));
        }
        List<ClaimTable> claims = new ArrayList<>();
        for (Entry written : entries(claimTables, new Kind(claimTablesName, CLAIM_FORM, 8))) {
            Optional<String> ticket = written.field(1).filter(field -> field.startsWith(TICKET));
            Entry entry = ticket.map(field -> written.with(1, field.substring(TICKET.length())))
                    .orElse(written);
            claims.add(claim(entry)
                    .withTicket(ticket.isPresent())
                    .withKey(entry.isAbsent(5) ? List.of() : entry.columns(5))
                    .withHolder(entry.isAbsent(6) ? Optional.empty() : entry.column(6))
                    .withLease(
                            entry.field(7).map(field -> leaseKind(entry, field)).orElse(ClaimTable.LeaseKind.UNKNOWN)));
            spellings.put(
                    entry.table(),
                    Spelling.of(entry.fields().get(0), entry.field(1).orElse(""), ""));
        }
        return Declarations.none().and(new Declarations(fenced, claims, spellings));
    }

    private static FencedTable fenced(Entry entry) {
        if (entry.fields().size() == 2
                && List.of("STRICT", "REENTRANT", "TRANSACTION")
                        .contains(entry.fields().get(1))) {
            throw entry.invalid(
                    "the epoch column is missing: write table:epochColumn:STRICT|REENTRANT or table:-:TRANSACTION");
        }
        if (entry.field(2).filter("TRANSACTION"::equalsIgnoreCase).isPresent()) {
            if (entry.field(3).isPresent() && !admitsRequests(entry)) {
                throw entry.invalid("a TRANSACTION table has no sequence column: write table:-:TRANSACTION or"
                        + " table:-:TRANSACTION:" + REQUESTS);
            }
            FencedTable table = new FencedTable(
                    entry.table(), "", STRICT, Optional.empty(), Optional.empty(), FencedTable.Fence.TRANSACTION);
            return admitsRequests(entry) ? table.withRequests() : table;
        }
        if (admitsRequests(entry)) {
            throw entry.invalid(REQUESTS + " needs a fenced transaction: write table:-:TRANSACTION:" + REQUESTS);
        }
        return new FencedTable(
                entry.table(),
                entry.column(1).orElse(EPOCH_COLUMN),
                entry.field(2).map(field -> comparison(entry, field)).orElse(STRICT),
                entry.column(3),
                Optional.empty());
    }

    private static boolean admitsRequests(Entry entry) {
        return entry.field(3).filter(REQUESTS::equalsIgnoreCase).isPresent();
    }

    private static Comparison comparison(Entry entry, String field) {
        return switch (field.toUpperCase(Locale.ROOT)) {
            case "STRICT" -> STRICT;
            case "REENTRANT" -> REENTRANT;
            default ->
                throw entry.invalid(
                        "'" + field + "' is not a comparison: write STRICT or REENTRANT, or TRANSACTION for fenced"
                                + " transactions");
        };
    }

    private static ClaimTable claim(Entry entry) {
        if (entry.isAbsent(2) && entry.isAbsent(4)) {
            throw entry.invalid("a claim table needs a status column or a lease column: name one of them");
        }
        if (entry.field(3).isPresent() && entry.isAbsent(2) != entry.isAbsent(3)) {
            throw entry.invalid("write - for both the status column and its claimed values, or for neither");
        }
        return new ClaimTable(
                entry.table(),
                entry.column(1).orElse(CLAIM_EPOCH_COLUMN),
                entry.isAbsent(2) ? ClaimTable.NONE : entry.column(2).orElse(STATUS_COLUMN),
                entry.field(3).map(field -> statuses(entry, field)).orElse(List.of(CLAIMED_STATUS)),
                entry.isAbsent(4) ? ClaimTable.NONE : entry.column(4).orElse(LEASE_COLUMN));
    }

    private static ClaimTable.LeaseKind leaseKind(Entry entry, String field) {
        return switch (field.toUpperCase(Locale.ROOT)) {
            case "EXPIRY" -> ClaimTable.LeaseKind.EXPIRY;
            case "HEARTBEAT" -> ClaimTable.LeaseKind.HEARTBEAT;
            default -> throw entry.invalid("'" + field + "' is not a kind of lease: write EXPIRY or HEARTBEAT");
        };
    }

    private static List<String> statuses(Entry entry, String field) {
        List<String> statuses = new ArrayList<>();
        for (String status : field.split("\\|", -1)) {
            if (status.isBlank()) {
                throw entry.invalid("a claimed status is empty in '" + field + "': separate the statuses with one |");
            }
            statuses.add(status.strip());
        }
        return statuses;
    }

    private static List<Entry> entries(String option, Kind kind) {
        List<Entry> entries = new ArrayList<>();
        if (option.isBlank()) {
            return entries;
        }
        if (option.strip().equals(NO_VALUE)) {
            throw new DeclarationException(
                    "The option " + kind.option() + " has no value: write " + kind.option() + "=" + kind.form() + ".");
        }
        Set<TableName> seen = new HashSet<>();
        for (String text : QuotedNames.split(option, ',')) {
            if (text.isBlank()) {
                throw new DeclarationException("The option " + kind.option() + " has an empty entry in '"
                        + option.strip() + "': separate the tables with one comma.");
            }
            Entry entry = Entry.of(text.strip(), kind);
            if (!seen.add(entry.table())) {
                throw entry.invalid("the table " + entry.table() + " is declared twice: keep one of the entries");
            }
            entries.add(entry);
        }
        return entries;
    }

    /**
     * The syntax of one option.
     *
     * @param option the option's name
     * @param form the form of an entry, for error messages
     * @param fields the maximum number of fields in an entry
     */
    private record Kind(String option, String form, int fields) {}

    /** The declaration of one table, split into its fields. */
    private record Entry(String text, Kind kind, TableName table, List<String> fields) {

        static Entry of(String text, Kind kind) {
            List<String> fields =
                    QuotedNames.split(text, ':').stream().map(String::strip).toList();
            Optional<TableName> table = QuotedNames.table(fields.get(0));
            Entry entry = new Entry(text, kind, table.orElse(TableName.of("")), fields);
            if (fields.size() > kind.fields()) {
                throw entry.invalid("it has " + fields.size() + " fields: write " + kind.form());
            }
            if (fields.stream().anyMatch(String::isEmpty)) {
                throw entry.invalid(
                        "one of its fields is empty: write " + kind.form() + " and omit only trailing fields");
            }
            if (table.isEmpty()) {
                throw entry.invalid("'" + fields.get(0) + "' is not a table name: write table or schema.table");
            }
            return entry;
        }

        Entry with(int index, String field) {
            List<String> changed = new ArrayList<>(fields);
            changed.set(index, field);
            return new Entry(text, kind, table, changed);
        }

        Optional<String> field(int index) {
            return index < fields.size() ? Optional.of(fields.get(index)) : Optional.empty();
        }

        boolean isAbsent(int index) {
            return field(index).filter(ClaimTable.NONE::equals).isPresent();
        }

        Optional<String> column(int index) {
            return field(index).map(this::columnName);
        }

        List<String> columns(int index) {
            return field(index).stream()
                    .flatMap(field -> QuotedNames.split(field, '|').stream())
                    .map(name -> columnName(name.strip()))
                    .toList();
        }

        private String columnName(String written) {
            return QuotedNames.column(written)
                    .orElseThrow(() -> invalid("'" + written + "' is not a column name: write " + kind.form()));
        }

        DeclarationException invalid(String problem) {
            return new DeclarationException(
                    "The option " + kind.option() + " is invalid at '" + text + "': " + problem + ".");
        }
    }
}
