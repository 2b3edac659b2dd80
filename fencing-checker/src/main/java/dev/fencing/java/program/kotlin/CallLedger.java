package dev.fencing.java.program.kotlin;

import java.util.Map;
import java.util.TreeMap;

/**
 * Reconciles decompiled code with its class file. Each invoke instruction that runs gets a mark, which must be in the
 * finished text of the member unless a rule has dropped the call.
 */
final class CallLedger {

    /**
     * Why a call need not appear. {@link MethodInstructions} has already removed null checks and the code that resumes
     * a coroutine.
     */
    enum Dropped {
        /** The callee's code is written in its place, and is reconciled there. */
        INLINED,
        /** It returns its argument in another form, as boxing does. */
        CONVERSION,
        /** It is one of the compiler's checks and markers. */
        NO_EFFECT,
        /** It is written as an operator, a literal or a pair of arguments. */
        OPERATOR,
        /** It creates a lambda or an object expression, whose code is reconciled. */
        CLOSURE
    }

    private final Map<Integer, String> expected = new TreeMap<>();
    private final Map<String, Integer> totals = new TreeMap<>();
    private int next;

    /** Returns the number of a call, for {@link TextMarks#call}. */
    int expect(String callee) {
        expected.put(next, callee);
        return next++;
    }

    void drop(int call, Dropped rule) {
        settle(call, rule.name());
    }

    /** Throws if the text of a member lacks one of the calls since {@link #clear}. */
    void reconcile(String text) {
        TextMarks.CALL.matcher(text).results().forEach(mark -> settle(Integer.parseInt(mark.group(1)), "WRITTEN"));
        if (!expected.isEmpty()) {
            throw new IllegalArgumentException(
                    "an invocation of " + expected.values().iterator().next() + " that has no place in the result");
        }
    }

    void clear() {
        expected.clear();
    }

    /** Returns how many calls were written, and how many each rule has dropped. */
    Map<String, Integer> totals() {
        return Map.copyOf(totals);
    }

    private void settle(int call, String how) {
        if (expected.remove(call) != null) {
            totals.merge(how, 1, Integer::sum);
        }
    }
}
