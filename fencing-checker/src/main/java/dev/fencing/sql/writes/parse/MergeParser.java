package dev.fencing.sql.writes.parse;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.Keywords;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.writes.Condition;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.parse.JoinedTables.Item;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Parses all forms of MERGE. */
record MergeParser(ParseContext context, TokenCursor code, int verb, int end) {

    /** Adds the write of the MERGE from {@code verb} to {@code end}. Returns false if it is not a valid MERGE. */
    boolean parse() {
        int at = Keywords.afterTop(code, verb + 1);
        at += code.is(at, "INTO") ? 1 : 0;
        at += code.is(at, "ONLY") ? 1 : 0;
        Optional<TargetNameParser.Found> named = TargetNameParser.at(code, at);
        if (named.isPresent() && context.reportIfUnterminated(verb, end, named.get())) {
            return true;
        }
        int using = code.find(at, end, "USING", "WHEN", "THEN");
        if (!code.is(using, "USING") || using >= end) {
            return named.isPresent() && parseMergeByKey(named.get());
        }
        JoinedTables target = context.from(at, using);
        List<WriteTarget> written = new ArrayList<>();
        if (target.items().size() == 1) {
            Item item = target.items().get(0);
            WriteTarget.resolve(context, item, Set.of(), List.of(), List.of(), Set.of(), written);
        }
        int on = code.find(using, end, "ON");
        JoinedTables source = context.from(using + 1, on);
        int when = nextWhen(on);
        if (written.isEmpty() || source.items().isEmpty() || on == end) {
            return false;
        }
        Branches branches = branches(when);
        Tokens condition = branches.bySource ? code.part(on, on) : code.part(on + 1, when);
        for (WriteTarget table : written) {
            List<Write.Branch> all = branches.branches;
            Tokens whole = code.part(verb, end);
            context.add(new Write.Merge(
                    whole,
                    context.writeScope(),
                    table.target(),
                    source.references().get(0),
                    condition,
                    all));
        }
        OutputIntoParser.parse(context, verb, when, end);
        return true;
    }

    /** Parses H2's {@code MERGE INTO t (…) KEY (…) VALUES (…)}. */
    private boolean parseMergeByKey(TargetNameParser.Found table) {
        int source = code.find(table.end(), end, "KEY", "VALUES", "SELECT", "WHEN", "THEN");
        if (source == end || code.isAny(source, "WHEN", "THEN")) {
            return false;
        }
        new BulkWriteParser(context, code, verb, end).addNeverFenced(table, "MERGE … KEY");
        return true;
    }

    /**
     * The WHEN branches that write.
     *
     * @param bySource whether a {@code WHEN NOT MATCHED BY SOURCE} branch updates or deletes. Such a branch writes the
     *     rows that fail the ON condition, so that condition cannot serve as the fence.
     */
    private record Branches(List<Write.Branch> branches, boolean bySource) {}

    private Branches branches(int first) {
        List<Write.Branch> branches = new ArrayList<>();
        boolean anyBySource = false;
        int when = first;
        while (when < end) {
            int then = code.find(when, end, "THEN");
            int next = nextWhen(then);
            boolean bySource = code.is(when + 1, "NOT") && code.is(when + 3, "BY") && code.is(when + 4, "SOURCE");
            int head = afterMatched(when, bySource);
            List<Tokens> parts = new ArrayList<>();
            if (head < then && code.is(head, "AND")) {
                parts.add(code.part(head + 1, then));
            }
            int action = then + 1;
            if (code.is(action, "UPDATE")) {
                parseUpdateBranch(action, next, parts, branches);
                anyBySource |= bySource;
            } else if (code.is(action, "DELETE")) {
                int where = code.find(action, next, "WHERE");
                if (where < next) {
                    parts.add(code.part(where + 1, Keywords.endOfCondition(code, where + 1, next)));
                }
                branches.add(new Write.Branch.Deletes(new Condition(parts)));
                anyBySource |= bySource;
            } else if (code.is(action, "INSERT")) {
                branches.add(parseInsertBranch(action, next));
            }
            when = next;
        }
        return new Branches(branches, anyBySource);
    }

    /** Returns the index after {@code WHEN [NOT] MATCHED [BY SOURCE | BY TARGET]}. */
    private int afterMatched(int when, boolean bySource) {
        if (bySource) {
            return when + 5;
        }
        if (!code.is(when + 1, "NOT")) {
            return when + 2;
        }
        return code.is(when + 3, "BY") ? when + 5 : when + 3;
    }

    private int nextWhen(int then) {
        return code.findFirst(
                then, end, i -> code.is(i, "WHEN") && code.is(code.is(i + 1, "NOT") ? i + 2 : i + 1, "MATCHED"));
    }

    /**
     * Parses {@code UPDATE SET … [WHERE …] [DELETE WHERE …]}. Oracle deletes only rows that it has just updated, so the
     * delete has the update's condition.
     */
    private void parseUpdateBranch(int action, int next, List<Tokens> parts, List<Write.Branch> into) {
        int limit = code.find(action, next, "OUTPUT", "RETURNING", "OPTION", "LOG");
        int delete = code.find(action, limit, "DELETE");
        int where = code.find(action, delete, "WHERE");
        int set = code.find(action, where, "SET");
        List<Tokens> all = new ArrayList<>(parts);
        if (where < delete) {
            all.add(code.part(where + 1, Keywords.endOfCondition(code, where + 1, delete)));
        }
        into.add(new Write.Branch.Updates(
                new Condition(all), AssignmentParser.parse(code, Math.min(set + 1, where), where)));
        if (delete < limit) {
            into.add(new Write.Branch.Deletes(new Condition(all)));
        }
    }

    private Write.Branch parseInsertBranch(int action, int next) {
        Optional<List<String>> columns = code.columnList(action + 1);
        // The search skips the column list, as it does all brackets.
        int values = code.find(action + 1, next, "VALUES");
        List<Tokens> expressions =
                code.closing(values + 1) > 0 ? code.split(values + 2, code.closing(values + 1)) : List.of();
        return new Write.Branch.Inserts(columns, expressions);
    }
}
