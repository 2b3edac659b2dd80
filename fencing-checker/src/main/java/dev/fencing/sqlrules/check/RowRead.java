package dev.fencing.sqlrules.check;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.fence.JobRowQuery;
import dev.fencing.sql.tables.ClaimTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the Java analysis needs to know about a {@link JobRowQuery}.
 *
 * @param condition the text of its condition before, between and after the parameters
 * @param hasLock whether it is meant to lock its rows
 * @param flaw why it does not
 */
public record RowRead(
        ClaimTable table,
        String alias,
        List<String> condition,
        List<StatementRole.Bind> parameters,
        List<StatementRole.Bind> key,
        Map<String, String> columns,
        int width,
        boolean returnsWholeRow,
        boolean hasLock,
        Optional<String> flaw) {
    static RowRead of(JobRowQuery query, Tokens statement, boolean isLocked) {
        boolean hasLock = isLocked || query.hasLock();
        Tokens where = query.select().where();
        List<String> condition = new ArrayList<>();
        List<StatementRole.Bind> parameters = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < where.size() && hasLock && !where.has(TokenKind.HOLE); i++) {
            Token token = where.get(i);
            text.append(i > 0 && where.get(i - 1).end() < token.start() ? " " : "");
            if (token.kind() == TokenKind.PARAMETER) {
                parameters.add(StatementRole.bind(statement, token));
                condition.add(text.toString());
                text.setLength(0);
            } else {
                // Only a claim check has its epoch judged, so no other test of that column may pass for one.
                boolean isEpoch = token.isName()
                        && where.nameOf(token).equals(query.table().epochColumn())
                        && !where.is(i + 1, "IS");
                text.append(isEpoch ? "any_column" : where.part(i, i + 1).asWritten());
            }
        }
        condition.add(text.toString());
        return new RowRead(
                query.table(),
                query.alias(),
                condition,
                parameters,
                query.key().stream()
                        .map(each -> StatementRole.bind(statement, each))
                        .toList(),
                query.columns(),
                query.select().items().size(),
                query.returnsWholeRow(),
                hasLock,
                query.flaw(isLocked));
    }

    RowRead flawed(String why) {
        return new RowRead(
                table,
                alias,
                condition,
                parameters,
                List.of(),
                columns,
                width,
                returnsWholeRow,
                hasLock,
                Optional.of(why));
    }
}
