package dev.fencing.sql.syntax.script;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.syntax.lex.Scanner;
import java.util.BitSet;

/**
 * Distinguishes the semicolons inside a routine or block from the one that ends the statement.
 *
 * <p>Tracks the keywords that open and close blocks in MySQL's compound statements, in PL/SQL and in {@code BEGIN
 * ATOMIC}.
 */
final class BodyNesting {

    /** The most words allowed before the object type, as in {@code CREATE DEFINER = … PROCEDURE}. */
    private static final int MAX_HEADER_WORDS = 24;

    private final Dialect.Bodies bodies;
    private final boolean anonymousBlocks;

    private Unit unit = Unit.UNDECIDED;
    private int words;
    private int parentheses;
    private Previous previous = Previous.STATEMENT_END;
    private boolean header;

    /**
     * The number of open blocks. If a block's bit is set in {@link #declaring}, it is still in its declarations, before
     * its BEGIN.
     */
    private int depth;

    private final BitSet declaring = new BitSet();
    private final BitSet packages = new BitSet();

    BodyNesting(Dialect dialect) {
        this.bodies = dialect.bodies();
        this.anonymousBlocks = dialect.anonymousBlocks();
    }

    /** The kind of statement, which determines how its body ends. */
    private enum Unit {
        UNDECIDED,
        CREATES,
        /** A statement without a body. */
        PLAIN,
        ROUTINE,
        TRIGGER,
        PACKAGE,
        BLOCK,
        RULE
    }

    /** The kind of the previous token, where it affects the meaning of the next word. */
    private enum Previous {
        STATEMENT_END,
        BEGIN,
        END,
        AS,
        DECLARE,
        DECLARED_NAME,
        OTHER
    }

    void reset() {
        unit = Unit.UNDECIDED;
        words = 0;
        parentheses = 0;
        previous = Previous.STATEMENT_END;
        header = false;
        depth = 0;
        declaring.clear();
        packages.clear();
    }

    /** Returns whether the semicolon at the current position ends the statement. */
    boolean semicolonEnds() {
        boolean ends = switch (unit) {
            case UNDECIDED, CREATES, PLAIN -> true;
            case RULE -> parentheses == 0;
            case ROUTINE, TRIGGER -> bodies != Dialect.Bodies.BATCH && closed();
            case PACKAGE, BLOCK -> closed();
        };
        if (!ends) {
            previous = Previous.STATEMENT_END;
            header = false;
        }
        return ends;
    }

    private boolean closed() {
        if (previous == Previous.BEGIN && depth == 1 && unit == Unit.BLOCK) {
            // "BEGIN;" starts a transaction, not a block.
            depth = 0;
        }
        return depth == 0;
    }

    /** Processes the next token of the statement. */
    void accept(Scanner scanner) {
        if (unit == Unit.PLAIN) {
            return;
        }
        if (scanner.kind != TokenKind.WORD) {
            acceptNonWord(scanner);
            return;
        }
        words++;
        if (unit == Unit.UNDECIDED) {
            acceptFirstWord(scanner);
        } else if (unit == Unit.CREATES) {
            acceptHeaderWord(scanner);
        } else if (unit != Unit.RULE) {
            acceptBodyWord(scanner);
        }
    }

    private void acceptNonWord(Scanner scanner) {
        if (unit == Unit.UNDECIDED && scanner.kind != TokenKind.SYMBOL) {
            unit = Unit.PLAIN;
        }
        if (scanner.isSymbol('(')) {
            parentheses++;
        } else if (scanner.isSymbol(')')) {
            parentheses = Math.max(0, parentheses - 1);
        } else if (scanner.isSymbol(';')
                || scanner.isSymbol(':')
                || (scanner.kind == TokenKind.SYMBOL && scanner.end - scanner.start == 2 && !scanner.isSymbol('='))) {
            // A statement may start after a semicolon or after the colon of a label.
            previous = scanner.isSymbol(';') || scanner.isSymbol(':') ? Previous.STATEMENT_END : Previous.OTHER;
            return;
        }
        previous = previous == Previous.DECLARE && scanner.kind == TokenKind.PARAMETER ? undeclare() : Previous.OTHER;
    }

    /** Undoes the block opened by DECLARE, for declarations such as {@code DECLARE @x} that have no block. */
    private Previous undeclare() {
        if (depth > 0 && declaring.get(depth)) {
            pop();
        }
        if (unit == Unit.BLOCK && depth == 0) {
            unit = Unit.PLAIN;
        }
        return Previous.OTHER;
    }

    private void acceptFirstWord(Scanner scanner) {
        if (scanner.isWord("CREATE") || scanner.isWord("ALTER")) {
            unit = bodies == Dialect.Bodies.TRIGGERS && scanner.isWord("ALTER") ? Unit.PLAIN : Unit.CREATES;
        } else if (scanner.isWord("BEGIN")) {
            boolean block = anonymousBlocks || bodies == Dialect.Bodies.COMPOUND;
            unit = block ? Unit.BLOCK : Unit.PLAIN;
            if (block) {
                acceptBodyWord(scanner);
            }
        } else if (scanner.isWord("DECLARE") && anonymousBlocks) {
            unit = Unit.BLOCK;
            acceptBodyWord(scanner);
        } else {
            unit = Unit.PLAIN;
        }
    }

    private void acceptHeaderWord(Scanner scanner) {
        if (scanner.isWord("TRIGGER")) {
            unit = Unit.TRIGGER;
        } else if (bodies == Dialect.Bodies.TRIGGERS) {
            unit = words > MAX_HEADER_WORDS || scanner.isAnyWord("TABLE", "VIEW", "INDEX") ? Unit.PLAIN : unit;
        } else if (scanner.isAnyWord("FUNCTION", "PROCEDURE", "PROC")) {
            unit = Unit.ROUTINE;
            header = true;
        } else if (scanner.isWord("EVENT")) {
            unit = Unit.ROUTINE;
        } else if (scanner.isWord("PACKAGE") || scanner.isWord("BODY")) {
            unit = Unit.PACKAGE;
            header = true;
        } else if (scanner.isWord("RULE")) {
            unit = Unit.RULE;
        } else if (endsHeader(scanner)) {
            unit = Unit.PLAIN;
        }
    }

    private boolean endsHeader(Scanner scanner) {
        return words > MAX_HEADER_WORDS || scanner.isAnyWord("TABLE", "VIEW", "INDEX", "SEQUENCE", "USER", "SCHEMA");
    }

    private void acceptBodyWord(Scanner scanner) {
        Previous before = previous;
        previous = Previous.OTHER;
        if (before == Previous.AS
                && !scanner.isWord("BEGIN")
                && !scanner.isWord("LANGUAGE")
                && !scanner.isWord("EXTERNAL")) {
            // A word other than BEGIN after a PL/SQL header's AS or IS starts the declarations. Open them before
            // handling the word, because it may start a nested procedure or function with its own header.
            declarations();
        }
        switch (Character.toUpperCase(scanner.firstCharacter())) {
            case 'B' -> {
                if (scanner.isWord("BEGIN")) {
                    begin(before == Previous.AS);
                    previous = Previous.BEGIN;
                }
            }
            case 'E' -> {
                if (scanner.isWord("END")) {
                    end();
                    previous = Previous.END;
                } else if (scanner.isWord("ELSE") || scanner.isWord("EXCEPTION")) {
                    previous = Previous.STATEMENT_END;
                }
            }
            case 'T' -> {
                if (scanner.isWord("THEN")) {
                    previous = Previous.STATEMENT_END;
                } else if (scanner.isWord("TRIGGER") && unit == Unit.TRIGGER) {
                    // Oracle's COMPOUND TRIGGER has the same structure as a package.
                    push(false, true);
                } else if (before == Previous.BEGIN && (scanner.isWord("TRANSACTION") || scanner.isWord("TRAN"))) {
                    notABlock();
                }
            }
            case 'W', 'I', 'R', 'D', 'C', 'L' -> opener(scanner, before);
            case 'A' -> {
                if (scanner.isWord("AS") && opensDeclarations()) {
                    previous = Previous.AS;
                }
            }
            case 'F', 'P' -> {
                boolean subprogram = scanner.isWord("FUNCTION") || scanner.isWord("PROCEDURE");
                header |= subprogram && (depth == 0 || declaring.get(depth) || packages.get(depth));
            }
            case 'S' -> header |= scanner.isWord("STATEMENT") && packages.get(depth);
            default -> {}
        }
        if (before == Previous.AS && scanner.isWord("BEGIN") && unit == Unit.PACKAGE) {
            previous = Previous.BEGIN;
        }
        if (before == Previous.BEGIN) {
            transaction(scanner);
        }
        if (before == Previous.DECLARE) {
            previous = Previous.DECLARED_NAME;
        } else if (before == Previous.DECLARED_NAME && unit == Unit.BLOCK && depth == 1 && isCursor(scanner)) {
            // PostgreSQL's DECLARE name CURSOR FOR opens no block.
            undeclare();
        }
    }

    private static boolean isCursor(Scanner scanner) {
        return scanner.isAnyWord("CURSOR", "BINARY", "INSENSITIVE", "SCROLL", "NO");
    }

    private void transaction(Scanner scanner) {
        if (scanner.isAnyWord("WORK", "ISOLATION", "READ", "DEFERRED", "IMMEDIATE", "EXCLUSIVE", "CONCURRENT")) {
            notABlock();
        }
    }

    private void notABlock() {
        pop();
        if (unit == Unit.BLOCK && depth == 0) {
            unit = Unit.PLAIN;
        }
    }

    private void opener(Scanner scanner, Previous before) {
        if (before == Previous.END) {
            // In END IF and END LOOP, the END has already closed the block.
            return;
        }
        boolean statementStart = before == Previous.STATEMENT_END || before == Previous.BEGIN;
        if (scanner.isWord("IS") && opensDeclarations()) {
            previous = Previous.AS;
        } else if (depth == 0 && unit != Unit.TRIGGER && !scanner.isWord("DECLARE")) {
            return;
        } else if (scanner.isWord("IF")) {
            if (statementStart && depth > 0) {
                push(false, false);
            }
        } else if (scanner.isWord("CASE")) {
            if (depth > 0) {
                push(false, false);
            }
        } else if (scanner.isWord("LOOP") || (scanner.isWord("REPEAT") && statementStart)) {
            if (depth > 0) {
                push(false, false);
                previous = Previous.STATEMENT_END;
            }
        } else if (scanner.isWord("DO")) {
            if (!statementStart && depth > 0) {
                push(false, false);
            }
            previous = Previous.STATEMENT_END;
        } else if (scanner.isWord("DECLARE")) {
            if (bodies == Dialect.Bodies.PLSQL || bodies == Dialect.Bodies.ANY) {
                push(true, false);
                previous = Previous.DECLARE;
            }
        } else if (scanner.isWord("ROW") && unit == Unit.TRIGGER) {
            header |= packages.get(depth);
            previous = Previous.STATEMENT_END;
        }
    }

    /**
     * Returns whether an AS or IS here ends a PL/SQL header such as {@code PROCEDURE p (…) IS}, so that declarations
     * may follow.
     */
    private boolean opensDeclarations() {
        boolean plsql = bodies == Dialect.Bodies.PLSQL || bodies == Dialect.Bodies.ANY;
        return plsql && header && parentheses == 0;
    }

    private void declarations() {
        boolean isPackage = unit == Unit.PACKAGE && depth == 0;
        push(!isPackage, isPackage);
        header = false;
    }

    /**
     * Handles the keyword BEGIN, which opens a block or ends the declarations of an open one.
     *
     * @param whole whether BEGIN directly follows the header's AS or IS, so that there are no declarations
     */
    private void begin(boolean whole) {
        if (whole) {
            push(false, false);
        } else if (depth > 0 && declaring.get(depth)) {
            declaring.clear(depth);
        } else if (depth == 0 || !packages.get(depth)) {
            push(false, false);
        }
        header = false;
    }

    private void end() {
        while (depth > 0 && declaring.get(depth)) {
            pop();
        }
        pop();
    }

    private void push(boolean declares, boolean isPackage) {
        depth++;
        declaring.set(depth, declares);
        packages.set(depth, isPackage);
    }

    private void pop() {
        depth = Math.max(0, depth - 1);
    }
}
