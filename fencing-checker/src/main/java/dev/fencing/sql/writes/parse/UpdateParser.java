package dev.fencing.sql.writes.parse;

import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.Keywords;
import dev.fencing.sql.syntax.clauses.SyntaxFault;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.writes.Assignment;
import dev.fencing.sql.writes.Condition;
import dev.fencing.sql.writes.Write;
import java.util.List;
import java.util.Optional;

/** Parses all forms of UPDATE. */
record UpdateParser(ParseContext context, TokenCursor code, int verb, int end) {

    /** Adds the writes of the UPDATE from {@code verb} to {@code end}. Returns false if it is not a valid UPDATE. */
    boolean parse() {
        int at = LeadingPlaceholder.skip(context, afterModifiers(verb + 1), end);
        boolean replaces = code.is(verb + 1, "OR") && code.is(verb + 2, "REPLACE");
        Optional<TargetNameParser.Found> named = TargetNameParser.at(code, tableAt(at));
        int set = findSet(at);
        if (set < 0) {
            return named.isPresent() && parseWithoutSet(named.get(), tableAt(at));
        }
        if (set == at) {
            return false;
        }
        if (named.isPresent() && context.reportIfUnterminated(verb, end, named.get())) {
            return true;
        }
        int afterSet = endOfSet(set + 1);
        if (!hasAssignment(set + 1, afterSet)) {
            return false;
        }
        JoinedTables targets = context.from(at, set);
        if (targets.items().isEmpty()) {
            return false;
        }
        List<JoinedTables.Item> tables = targets.tables();
        if (tables.size() > JoinedTables.MAX_TARGETS) {
            tables.forEach(
                    item -> item.table().ifPresent(t -> context.unreadable(verb, end, t, SyntaxFault.TOO_MANY_TABLES)));
            return true;
        }
        int from = code.indexOf(afterSet, end, "FROM");
        int where = code.indexOf(afterSet, end, "WHERE");
        JoinedTables joined = from >= 0 && (where < 0 || from < where)
                ? context.from(from + 1, where < 0 ? end : where)
                : new JoinedTables(List.of(), afterSet);
        Optional<Tokens> condition = condition(code, where, end);
        List<Assignment> assignments = AssignmentParser.parse(code, set + 1, afterSet);
        for (WriteTarget written : WriteTarget.ofUpdate(context, targets, joined, assignments)) {
            addWrite(written, assignments, condition, replaces);
        }
        OutputIntoParser.parse(context, verb, afterSet, end);
        return true;
    }

    private void addWrite(WriteTarget written, List<Assignment> assignments, Optional<Tokens> where, boolean replaces) {
        Tokens at = code.part(verb, end);
        if (replaces || isCursor(where)) {
            String kind = replaces ? "UPDATE OR REPLACE" : "WHERE CURRENT OF";
            context.add(new Write.NeverFenced(at, context.writeScope(), written.target(), kind));
            return;
        }
        List<Assignment> own = written.assignments(assignments);
        context.add(new Write.Update(
                at,
                context.writeScope(),
                written.target(),
                own,
                written.condition(where),
                context.withCtes(written.others(), written.target())));
    }

    /** Returns the condition after the WHERE at {@code where}, which is negative if there is none. */
    static Optional<Tokens> condition(TokenCursor code, int where, int end) {
        return where < 0
                ? Optional.empty()
                : Optional.of(code.part(where + 1, Keywords.endOfCondition(code, where + 1, end)));
    }

    static boolean isCursor(Optional<Tokens> where) {
        return where.isPresent() && where.get().is(0, "CURRENT") && where.get().is(1, "OF");
    }

    private int afterModifiers(int from) {
        int i = from;
        while (i < end) {
            if (code.is(i, "OR") && code.isName(i + 1)) {
                i += 2;
            } else if (Keywords.afterTop(code, i) > i) {
                i = Keywords.afterTop(code, i);
            } else if (code.isAny(i, "LOW_PRIORITY", "IGNORE") && !code.is(i + 1, "SET")) {
                i++;
            } else {
                break;
            }
        }
        return i;
    }

    /** Returns the index of the table name, skipping {@code ONLY} or {@code ONLY (}. */
    private int tableAt(int from) {
        int i = code.is(from, "ONLY") && !code.is(from + 1, "SET") ? from + 1 : from;
        return code.is(i, "(") && i > from ? i + 1 : i;
    }

    private int findSet(int from) {
        int found = code.find(from, end, "SET", "WHERE", "SELECT", "UPDATE", "THEN");
        return found < end && code.is(found, "SET") ? found : -1;
    }

    private int endOfSet(int from) {
        for (int i = from; i < end; i = code.next(i)) {
            boolean beginsAssignment = i == from || code.is(i - 1, ",");
            if (!beginsAssignment && code.mayBeKeyword(i) && endsSet(i)) {
                return i;
            }
        }
        return end;
    }

    private boolean endsSet(int i) {
        if (code.is(i, "FROM")) {
            return !code.is(i - 1, "DISTINCT");
        }
        return code.isAny(i, "WHERE", "RETURNING", "RETURN", "OUTPUT", "ORDER", "LIMIT", "OPTION", "LOG")
                || (code.is(i, "SET") && code.dialect().semicolonsAreOptional());
    }

    private boolean hasAssignment(int from, int to) {
        for (int i = from; i < to; i++) {
            if (code.isAny(i, "=", ":=", "+=", "-=", "*=", "/=", "%=", "&=", "|=", "^=")
                    || code.isKind(i, TokenKind.HOLE)
                    || AssignmentParser.isPartialWrite(code, i)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Parses an UPDATE that has no SET. It counts as a write only if the SET may be hidden in a hole (text computed at
     * run time) or an unterminated string. Otherwise it is taken for an English sentence.
     */
    private boolean parseWithoutSet(TargetNameParser.Found table, int nameAt) {
        if (context.reportIfUnterminated(verb, end, table)) {
            return true;
        }
        boolean hole = context.hasHole(nameAt, end);
        if (!hole || code.get(verb).isCapitalised()) {
            return false;
        }
        Optional<String> alias = Keywords.tableAlias(code, table.end(), end);
        int known =
                table.end() + alias.map(a -> code.is(table.end(), "AS") ? 2 : 1).orElse(0);
        if (known < end && !code.isKind(known, TokenKind.HOLE)) {
            return false;
        }
        context.add(new Write.Update(
                code.part(verb, end),
                context.writeScope(),
                context.target(table, alias),
                List.of(),
                Condition.none(),
                List.of()));
        return true;
    }
}
