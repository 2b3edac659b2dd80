package dev.fencing.sql.writes.parse;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.Keywords;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.clauses.Range;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.SelectItem;
import dev.fencing.sql.syntax.clauses.TableSource;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.syntax.clauses.ValueRows;
import dev.fencing.sql.writes.TableReference;
import dev.fencing.sql.writes.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses the source of the rows of an INSERT. */
final class InsertSourceParser {

    private InsertSourceParser() {}

    static Write.Source parse(ParseContext context, Range source) {
        TokenCursor code = context.code();
        Range bare = code.withoutParentheses(source);
        int from = bare.from();
        if (code.isAny(from, "VALUES", "VALUE")) {
            if (code.isName(from + 1) && !code.is(from + 1, "ROW")) {
                // PL/SQL's INSERT INTO t VALUES my_record inserts a record variable, whose values are unknown here.
                return new Write.Source.Query(code.part(bare), List.of(), List.of());
            }
            ValueRows values = ValueRows.at(code, from + 1, bare.to());
            if (!Keywords.isSetOperator(code, values.end())) {
                return new Write.Source.Values(values.rows());
            }
        }
        return code.is(from, "DEFAULT") ? new Write.Source.Values(List.of()) : query(context, code.part(source));
    }

    private static Write.Source query(ParseContext context, Tokens source) {
        Query query = Query.of(source);
        context.declare(query.with());
        List<Select> branches = query.branches();
        if (branches.stream().allMatch(branch -> branch.kind() == Select.Kind.SELECT && readsNoTable(branch))) {
            return new Write.Source.Values(
                    branches.stream().map(InsertSourceParser::values).toList(), Optional.of(source));
        }
        List<TableReference> tables = new ArrayList<>();
        branches.forEach(branch -> tables.addAll(tables(context, branch)));
        return new Write.Source.Query(source, commonValues(branches), tables);
    }

    /** Returns the tables that a SELECT reads, not counting Oracle's DUAL. */
    static List<TableReference> tables(ParseContext context, Select select) {
        return select.kind() != Select.Kind.SELECT || readsNoTable(select)
                ? List.of()
                : context.from(select.from()).references();
    }

    private static boolean readsNoTable(Select select) {
        List<TableSource> sources = select.from().sources();
        return sources.isEmpty()
                || (select.from().tokens().is(0, "DUAL")
                        && sources.stream().skip(1).allMatch(source -> source.kind() == TableSource.Kind.OPAQUE));
    }

    private static List<Tokens> values(Select select) {
        return select.items().stream().map(SelectItem::value).toList();
    }

    /**
     * Returns the selected expressions if every branch of the query selects the same ones and none uses {@code *};
     * otherwise an empty list.
     */
    private static List<Tokens> commonValues(List<Select> branches) {
        List<Tokens> first = values(branches.get(0));
        boolean common = branches.stream()
                .allMatch(each -> each.kind() == Select.Kind.SELECT && !each.hasStar() && same(first, values(each)));
        return common ? first : List.of();
    }

    private static boolean same(List<Tokens> a, List<Tokens> b) {
        if (a.size() != b.size()) {
            return false;
        }
        for (int i = 0; i < a.size(); i++) {
            if (!a.get(i).asWritten().equalsIgnoreCase(b.get(i).asWritten())) {
                return false;
            }
        }
        return true;
    }
}
