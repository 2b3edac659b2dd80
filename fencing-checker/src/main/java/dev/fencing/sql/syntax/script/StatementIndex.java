package dev.fencing.sql.syntax.script;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.syntax.lex.Lexer;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.TreeMap;

/**
 * The statements of a script, stored as start and end offsets in about eight bytes each. Every access returns a new
 * {@link ScriptStatement}, so its tokens stay in memory only as long as the caller keeps it.
 */
final class StatementIndex extends AbstractList<ScriptStatement> implements RandomAccess {

    private final SqlText text;

    /** Maps the index of a statement to the dialect that applies from there on. */
    private final NavigableMap<Integer, Dialect> dialects = new TreeMap<>();

    private final Batch withoutVariables;

    /** Maps the index of the first statement of each batch to that batch. */
    private final NavigableMap<Integer, Batch> batches = new TreeMap<>();

    private final BitSet dataOnly = new BitSet();
    private final BitSet copyData = new BitSet();
    private final BitSet rowsRun = new BitSet();
    private int[] bounds = new int[4];
    private int size;
    private int batchStart;

    StatementIndex(SqlText text, Dialect dialect) {
        this.text = text;
        dialects.put(0, dialect);
        this.withoutVariables = Batch.alone(text);
    }

    void append(int from, int to, boolean isDataOnly, boolean hasCopyData) {
        if (2 * size == bounds.length) {
            bounds = Arrays.copyOf(bounds, 2 * (size + size / 2));
        }
        bounds[2 * size] = from;
        bounds[2 * size + 1] = to;
        dataOnly.set(size, isDataOnly);
        copyData.set(size, hasCopyData);
        size++;
    }

    /**
     * Records that psql's {@code \gexec} follows the last statement, so that the values of its result are executed as
     * SQL.
     */
    void runRows() {
        if (size > batchStart) {
            rowsRun.set(size - 1);
        }
    }

    void continueIn(Dialect dialect) {
        dialects.put(size, dialect);
    }

    void endBatch(boolean hasVariables) {
        if (hasVariables) {
            batches.put(batchStart, new Batch(text, subList(batchStart, size)));
            batches.put(size, withoutVariables);
        }
        batchStart = size;
    }

    @Override
    public ScriptStatement get(int index) {
        Objects.checkIndex(index, size);
        Map.Entry<Integer, Batch> batch = batches.floorEntry(index);
        return new ScriptStatement(
                Lexer.lazily(
                        text,
                        bounds[2 * index],
                        bounds[2 * index + 1],
                        Objects.requireNonNull(dialects.floorEntry(index)).getValue()),
                dataOnly.get(index),
                copyData.get(index),
                rowsRun.get(index),
                batch == null ? withoutVariables : batch.getValue());
    }

    @Override
    public int size() {
        return size;
    }
}
