package dev.fencing.sql.writes.parse;

import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.Keywords;
import dev.fencing.sql.syntax.clauses.ObjectName;
import dev.fencing.sql.syntax.clauses.SyntaxFault;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.parse.JoinedTables.Item;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Parses all forms of DELETE. */
record DeleteParser(ParseContext context, TokenCursor code, int verb, int end) {

    /** Adds the writes of the DELETE from {@code verb} to {@code end}. Returns false if it is not a valid DELETE. */
    boolean parse() {
        int at = LeadingPlaceholder.skip(context, afterModifiers(verb + 1), end);
        boolean from = code.is(at, "FROM");
        at += from ? 1 : 0;
        if (code.is(at, "ONLY")) {
            at++;
        }
        if (at >= end || code.isAny(at, "WHERE", "WHEN", "USING", "SET")) {
            return false;
        }
        int inner = code.is(at, "(") && code.is(at - 1, "ONLY") ? at + 1 : at;
        Optional<TargetNameParser.Found> first = TargetNameParser.at(code, inner);
        if (first.isPresent() && context.reportIfUnterminated(verb, end, first.get())) {
            return true;
        }
        List<TargetNameParser.Found> list = new ArrayList<>();
        int afterList = parseTargets(inner, list);
        if (inner > at) {
            afterList++;
        }
        boolean multiTable = list.size() > 1 || (code.is(afterList - 1, "*") && code.is(afterList - 2, "."));
        int where = code.indexOf(at, end, "WHERE");
        int tablesKeyword = code.find(
                afterList, where < 0 ? end : where, from ? new String[] {"USING", "FROM"} : new String[] {"FROM"});
        int endOfTables = where < 0 ? endOfTables(afterList) : where;
        boolean hasJoinedTables = tablesKeyword < endOfTables;
        JoinedTables joined =
                hasJoinedTables ? context.from(tablesKeyword + 1, endOfTables) : new JoinedTables(List.of(), at);
        if (multiTable) {
            if (!hasJoinedTables) {
                return false;
            }
            if (Math.max(list.size(), joined.tables().size()) > JoinedTables.MAX_TARGETS) {
                reportTooMany(list, joined);
            } else {
                list.forEach(name -> addWriteTo(name, joined, where));
            }
            return true;
        }
        JoinedTables target = context.from(at, hasJoinedTables ? tablesKeyword : endOfTables);
        if (target.items().isEmpty() || !isFollowedBySql(target.end(), from)) {
            return false;
        }
        List<WriteTarget> written = new ArrayList<>();
        Item item = target.tables().get(0);
        WriteTarget.resolveSingle(context, item, joined, Set.of(), written);
        written.forEach(w -> addWrite(w, where));
        OutputIntoParser.parse(context, verb, at, end);
        return true;
    }

    /**
     * Reports a multi-table DELETE that exceeds {@link JoinedTables#MAX_TARGETS}. Its targets are not resolved, so
     * every table in its FROM clause is reported as unparsable, as is every target that the FROM clause does not name.
     */
    private void reportTooMany(List<TargetNameParser.Found> list, JoinedTables joined) {
        Set<String> resolved = new HashSet<>();
        for (Item item : joined.tables()) {
            item.alias()
                    .or(() -> item.table().flatMap(TargetNameParser.Found::simple))
                    .ifPresent(resolved::add);
            item.table().ifPresent(table -> context.unreadable(verb, end, table, SyntaxFault.TOO_MANY_TABLES));
        }
        list.stream()
                .filter(name -> name.simple().filter(resolved::contains).isEmpty())
                .forEach(name -> context.unreadable(verb, end, name, SyntaxFault.TOO_MANY_TABLES));
    }

    /**
     * Adds the write for one target of MySQL's {@code DELETE a, b FROM …}. The target may be an alias, so it is looked
     * up in the FROM clause.
     */
    private void addWriteTo(TargetNameParser.Found name, JoinedTables joined, int where) {
        Optional<Item> item = name.simple().flatMap(joined::named).or(() -> findByTableName(name, joined));
        List<WriteTarget> written = new ArrayList<>();
        if (item.isPresent()) {
            Item found = item.get();
            WriteTarget.resolve(
                    context,
                    found,
                    Set.of(),
                    joined.conditionsFor(found),
                    joined.referencesExcept(found),
                    Set.of(),
                    written);
        } else {
            Target target = context.target(name, Optional.empty());
            written.add(new WriteTarget(
                    target, List.of(), joined.references(), Set.of(), true, Set.of(), Optional.empty()));
        }
        written.forEach(w -> addWrite(w, where));
    }

    private static Optional<Item> findByTableName(TargetNameParser.Found name, JoinedTables joined) {
        return joined.tables().stream()
                .filter(i -> i.table().isPresent() && i.table().get().name().equals(name.name()))
                .findFirst();
    }

    private void addWrite(WriteTarget written, int where) {
        Optional<Tokens> condition = UpdateParser.condition(code, where, end);
        Tokens at = code.part(verb, end);
        if (UpdateParser.isCursor(condition)) {
            context.add(new Write.NeverFenced(at, context.writeScope(), written.target(), "WHERE CURRENT OF"));
            return;
        }
        context.add(new Write.Delete(
                at,
                context.writeScope(),
                written.target(),
                written.condition(condition),
                context.withCtes(written.others(), written.target())));
    }

    private int afterModifiers(int from) {
        int i = from;
        while (i < end) {
            if (Keywords.afterTop(code, i) > i) {
                i = Keywords.afterTop(code, i);
            } else if (code.isAny(i, "LOW_PRIORITY", "QUICK", "IGNORE") && ObjectName.startsAt(code, i + 1)) {
                i++;
            } else {
                break;
            }
        }
        return i;
    }

    /** Parses a target list such as {@code a, b.*, c} into {@code into}, and returns the index after it. */
    private int parseTargets(int from, List<TargetNameParser.Found> into) {
        int i = from;
        while (i < end) {
            Optional<TargetNameParser.Found> name = TargetNameParser.at(code, i);
            if (name.isEmpty()) {
                return i;
            }
            into.add(name.get());
            i = name.get().end();
            if (code.is(i, ".") && code.is(i + 1, "*")) {
                i += 2;
            }
            if (!code.is(i, ",")) {
                return i;
            }
            i++;
        }
        return i;
    }

    private int endOfTables(int from) {
        return code.find(from, end, "ORDER", "LIMIT", "RETURNING", "RETURN", "OPTION", "LOG", "FETCH");
    }

    /**
     * Whether the token after the table name can continue a DELETE. This rules out English sentences such as "Delete
     * the row".
     */
    private boolean isFollowedBySql(int at, boolean from) {
        if (at >= end) {
            return from || !code.get(verb).isCapitalised();
        }
        return code.isAny(
                        at,
                        "WHERE",
                        "USING",
                        "FROM",
                        "ORDER",
                        "LIMIT",
                        "RETURNING",
                        "RETURN",
                        "OUTPUT",
                        "OPTION",
                        "LOG",
                        "FETCH",
                        ",")
                || code.isKind(at, TokenKind.HOLE)
                || (code.isKind(at, TokenKind.PARAMETER) && code.firstCharacter(at) == '$');
    }
}
