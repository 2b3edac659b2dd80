package dev.fencing.sql.script;

import dev.fencing.sql.Chars;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.lex.Scanner;
import java.util.List;

/** Finds the start and end of each statement in one pass over a script. */
final class Splitter {

    private final Dialect dialect;
    private final Scanner scanner;
    private final ClientLines client;
    private final BodyNesting body;
    private final ImplicitStatementBoundaries implicitBoundaries;

    private final StatementIndex statements;
    private final PlainDmlDetector plainDml = new PlainDmlDetector();

    private boolean batchHasVariables;
    private int first = -1;
    private int last;
    private boolean copies;
    private boolean fromStdin;
    private boolean previousIsFrom;

    Splitter(SqlText source, Dialect dialect) {
        Chars text = source.chars();
        this.dialect = dialect;
        this.scanner = new Scanner(text, 0, text.length(), dialect);
        this.client = new ClientLines(text, dialect);
        this.body = new BodyNesting(dialect);
        this.implicitBoundaries = new ImplicitStatementBoundaries(dialect);
        this.statements = new StatementIndex(source, dialect);
    }

    List<Statement> split() {
        while (scanner.next()) {
            if (scanner.isDelimiter()) {
                finish();
            } else if (!clientCommand()) {
                token();
            }
        }
        finish();
        finishBatch();
        return statements;
    }

    private void token() {
        if (scanner.isSymbol(';') && client.delimiter().isEmpty() && body.semicolonEnds()) {
            finishBeforeData(fromStdin);
            return;
        }
        if (first >= 0 && implicitBoundaries.begins(scanner)) {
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

    private void begin() {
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
                scanner.moveTo(last);
                finishBeforeData(data);
                return true;
            }
        }
        scanner.delimitBy(client.delimiter());
        scanner.moveTo(command.end());
        return true;
    }

    private void finishBeforeData(boolean data) {
        int end = data ? client.endOfData(scanner.end) : -1;
        if (end < 0) {
            finish();
        } else {
            add(true);
            scanner.moveTo(end);
        }
    }

    private void finish() {
        add(false);
    }

    private void add(boolean copyData) {
        if (first >= 0) {
            statements.append(first, last, plainDml.isPlain(), copyData);
            batchHasVariables |= plainDml.usesVariable();
        }
        first = -1;
        copies = false;
        fromStdin = false;
        previousIsFrom = false;
        body.reset();
        implicitBoundaries.reset();
    }

    private void finishBatch() {
        statements.endBatch(batchHasVariables && dialect.atNamesAreVariables());
        batchHasVariables = false;
    }
}
