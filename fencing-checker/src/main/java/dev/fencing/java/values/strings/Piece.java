package dev.fencing.java.values.strings;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.values.strings.Expansion.Context;
import dev.fencing.sql.SqlText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One value of a string, as its last piece and a link to those before it, so that values share their prefixes. A piece
 * is text, a hole, the name of a constant, a shortened value or a nested one.
 */
final class Piece {
    static final Piece NONE = new Piece(null, null, null);

    /** A value without source positions, and the parameters that its holes stand for. */
    record Plain(String text, List<Integer> parameters) {}

    private record Hole(int source, Optional<Integer> parameter) {}

    private record Cut(int characters, Piece from) {}

    private final @Nullable Piece before;
    private final @Nullable Object content;
    private final @Nullable Context context;

    private Piece(@Nullable Piece before, @Nullable Object content, @Nullable Context context) {
        this.before = before;
        this.content = content;
        this.context = context;
    }

    Piece thenText(SqlText text, Context where) {
        return text.length() == 0 ? this : new Piece(this, text, where);
    }

    Piece thenHole(int source, Optional<Integer> parameter) {
        return new Piece(this, new Hole(source, parameter), null);
    }

    Piece thenConstant(String name) {
        return new Piece(this, name, null);
    }

    Piece shortened(int characters) {
        return new Piece(NONE, new Cut(characters, this), null);
    }

    Piece then(Piece other) {
        if (other.before == null) {
            return this;
        }
        return before == null ? other : new Piece(this, other, null);
    }

    Plain plain() {
        StringBuilder text = new StringBuilder();
        List<Integer> parameters = new ArrayList<>();
        forEach(piece -> {
            if (piece.content instanceof SqlText literal) {
                text.append(literal.text());
            } else if (piece.content instanceof Hole hole) {
                text.append(SqlText.HOLE);
                hole.parameter().ifPresent(parameters::add);
            } else if (piece.content instanceof Cut cut) {
                Plain whole = cut.from().plain();
                text.append(whole.text(), 0, Math.max(0, whole.text().length() - cut.characters()));
                parameters.addAll(whole.parameters());
            }
        });
        Budget.spend(text.length() / 64);
        return new Plain(text.toString(), parameters);
    }

    Alternative join() {
        SqlText.Builder atUse = SqlText.builder();
        SqlText.Builder atHome = SqlText.builder();
        Set<String> constants = new LinkedHashSet<>();
        List<Integer> parameters = new ArrayList<>();
        forEach(piece -> {
            Budget.spend(5);
            if (piece.content instanceof SqlText text) {
                Context where = piece.context;
                SqlText used = where == null || where.isOutermost() ? text : moved(text, where.use());
                atUse.append(used);
                atHome.append(where == null || where.here() ? text : used);
            } else if (piece.content instanceof Hole hole) {
                atUse.hole(hole.source());
                atHome.hole(hole.source());
                hole.parameter().ifPresent(parameters::add);
            } else if (piece.content instanceof String constant) {
                constants.add(constant);
            } else if (piece.content instanceof Cut cut) {
                Alternative whole = cut.from().join();
                constants.addAll(whole.constants());
                parameters.addAll(whole.parameters());
                int length = Math.max(0, whole.atUse().length() - cut.characters());
                atUse.append(whole.atUse().slice(0, length));
                atHome.append(whole.atHome().slice(0, length));
            }
        });
        Budget.spend(atUse.length() / 16);
        return new Alternative(atUse.build(), atHome.build(), constants, parameters);
    }

    /** Visits the pieces from the first to the last, without recursion. */
    private void forEach(Consumer<Piece> action) {
        Deque<Piece> rest = new ArrayDeque<>();
        pushOnto(rest);
        while (!rest.isEmpty()) {
            Piece next = rest.pop();
            if (next.content instanceof Piece nested) {
                nested.pushOnto(rest);
            } else {
                action.accept(next);
            }
        }
    }

    private void pushOnto(Deque<Piece> rest) {
        int others = rest.size();
        for (Piece at = this; at != null && at.content != null; at = at.before) {
            rest.push(at);
        }
        Budget.spend(rest.size() - others);
    }

    private static SqlText moved(SqlText text, int to) {
        return SqlText.builder().appendWithHoles(text.text(), to).build();
    }
}
