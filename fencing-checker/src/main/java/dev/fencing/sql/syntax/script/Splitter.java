package dev.fencing.sql.syntax.script;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.Reading;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.syntax.lex.Scanner;
import java.util.Optional;
import java.util.function.IntUnaryOperator;

/** Finds the start and end of each statement in one pass over a script. */
final class Splitter {

    private final String text;
    private final Dialect dialect;
    private final Ambiguities ambiguities;
    private final Optional<BackslashSetting> backslashes;
    private final Scanner scanner;
    private final ClientLines client;
    private final BodyNesting body;
    private final ImplicitStatementBoundaries implicitBoundaries;

    private final StatementIndex statements;
    private final PlainDmlDetector plainDml = new PlainDmlDetector();

    private boolean batchHasVariables;
    private int first = -1;
    private int last;
    private boolean listsTables;
    private boolean copies;
    private boolean fromStdin;
    private boolean previousIsFrom;

    Splitter(SqlText source, Dialect dialect) {
        this.text = source.text();
        this.ambiguities = new Ambiguities(text, dialect);
        this.backslashes =
                dialect instanceof Reading reading ? Optional.of(new BackslashSetting(reading)) : Optional.empty();
        this.dialect = dialect;
        this.scanner = new Scanner(text, 0, text.length(), dialect);
        this.client = new ClientLines(text, dialect);
        this.body = new BodyNesting(dialect);
        this.implicitBoundaries = new ImplicitStatementBoundaries(dialect);
        this.statements = new StatementIndex(source, dialect);
    }

    Split split(IntUnaryOperator nextStart, boolean stopsIfRejected) {
        while (scanner.next() && !(stopsIfRejected && ambiguities.isRejected())) {
            int start = first < 0 && client.delimiter().isEmpty() ? nextStart.applyAsInt(scanner.start) : scanner.start;
            if (start > scanner.start) {
                ambiguities.moveTo(start);
                scanner.moveTo(start);
                continue;
            }
            ambiguities.accept(scanner);
            if (scanner.isDelimiter()) {
                finish();
            } else if (!clientCommand()) {
                token();
            }
        }
        finish();
        finishBatch();
        ambiguities.commentsUpTo(scanner.start);
        return ambiguities.toSplit(statements);
    }

    private void token() {
        if (scanner.isSymbol(';') && client.delimiter().isEmpty() && body.semicolonEnds()) {
            finishBeforeData(fromStdin);
            return;
        }
        if (first >= 0 && (implicitBoundaries.begins(scanner) || endsListOfTables())) {
            finish();
        }
        if (first < 0) {
            begin();
        }
        last = scanner.end;
        body.accept(scanner);
        plainDml.accept(scanner);
        implicitBoundaries.accept(scanner);
        if (copies) {
            fromStdin |= previousIsFrom && scanner.isWord("STDIN");
            previousIsFrom = scanner.isWord("FROM");
        }
    }

    /** No database continues a TRUNCATE or DROP with a write, so a tool must split the script at its line ends. */
    private boolean endsListOfTables() {
        return listsTables
                && scanner.isAnyWord("INSERT", "UPDATE", "DELETE", "MERGE", "TRUNCATE", "DROP")
                && client.beginsLine(scanner.start);
    }

    private void begin() {
        listsTables =
                scanner.isAnyWord("TRUNCATE", "DROP") && !dialect.semicolonsAreOptional() && dialect.hasCorrections();
        first = scanner.start;
        copies = scanner.isWord("COPY");
        plainDml.begin(scanner);
    }

    /** Handles the client command at the current token; returns false if there is none. */
    private boolean clientCommand() {
        ClientLines.Command command = client.at(scanner, first < 0);
        switch (command.effect()) {
            case NONE -> {
                return false;
            }
            case SKIPS -> {}
            case ENDS_STATEMENT -> finish();
            case RUNS_ROWS -> {
                finish();
                statements.runRows();
            }
            case ENDS_BATCH -> {
                finish();
                finishBatch();
            }
            case IS_STATEMENT -> {
                finish();
                begin();
                last = command.end();
                boolean data = client.copiesFromStdin(first, last);
                skipTo(last);
                finishBeforeData(data);
                return true;
            }
        }
        scanner.delimitBy(client.delimiter());
        skipTo(command.end());
        return true;
    }

    private void finishBeforeData(boolean data) {
        int end = data ? client.endOfData(scanner.end) : -1;
        if (end < 0) {
            finish();
        } else {
            add(true);
            skipTo(end);
        }
    }

    private void skipTo(int offset) {
        ambiguities.skip(scanner.start, offset);
        scanner.moveTo(offset);
    }

    private void finish() {
        add(false);
    }

    private void add(boolean copyData) {
        if (first >= 0) {
            statements.append(first, last, plainDml.isPlain(), copyData);
            batchHasVariables |= plainDml.usesVariable();
            if (!plainDml.isPlain()) {
                backslashes.flatMap(setting -> setting.after(text, first, last)).ifPresent(this::continueIn);
            }
        }
        first = -1;
        copies = false;
        fromStdin = false;
        previousIsFrom = false;
        body.reset();
        implicitBoundaries.reset();
    }

    private void continueIn(Reading changed) {
        ambiguities.skip(first, last);
        scanner.quoteAs(changed);
        statements.continueIn(changed);
    }

    private void finishBatch() {
        statements.endBatch(batchHasVariables && dialect.atNamesAreVariables());
        batchHasVariables = false;
    }
}
