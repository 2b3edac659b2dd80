package dev.fencing.java.claims.transactions.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.java.jobs.execution.ProxyPassage;
import dev.fencing.java.libraries.Propagation;
import dev.fencing.java.syntax.tree.Span;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.junit.jupiter.api.Test;

/** Where two paths meet, the proof may keep only what holds on both. */
final class JoinsTest {
    private static final ClaimId FIRST = new ClaimId(1, false);
    private static final ClaimId SECOND = new ClaimId(2, false);
    private static final State.Slot FOUND = new State.Slot(1, new Span(0, 5), "found");
    private static final State OPEN = State.START.with(ConnectionId.THREAD, Optional.of(Transaction.begin(false)));

    @Test
    void differentConstantsJoinToUnknown() {
        assertFlat(
                List.of(
                        TrackedConstant.UNKNOWN,
                        TrackedConstant.NULL,
                        TrackedConstant.TRUE,
                        TrackedConstant.FALSE,
                        TrackedConstant.of(0),
                        TrackedConstant.of(1),
                        TrackedConstant.ofEnum("TRUE"),
                        TrackedConstant.NOT_NULL,
                        TrackedConstant.ROWS,
                        TrackedConstant.NO_ROWS,
                        TrackedConstant.EMPTY_CURSOR),
                TrackedConstant::join);
    }

    @Test
    void differentConnectionsJoinToUnknown() {
        assertFlat(
                List.of(
                        ConnectionId.UNKNOWN,
                        ConnectionId.NONE,
                        ConnectionId.THREAD,
                        ConnectionId.CALLER,
                        ConnectionId.ofThread(1),
                        ConnectionId.ofTransaction(1),
                        ConnectionId.ofSession(1),
                        ConnectionId.ofSession(2)),
                ConnectionId::join);
    }

    @Test
    void differentPassagesJoinToUnknown() {
        assertFlat(List.of(ProxyPassage.UNKNOWN, ProxyPassage.ALWAYS, ProxyPassage.NEVER), ProxyPassage::join);
    }

    @Test
    void twoListsAreNeverKnownToBeTheSame() {
        assertThat(TrackedConstant.NO_ROWS.isEqualTo(TrackedConstant.NO_ROWS)).isEqualTo(TrackedConstant.UNKNOWN);
        assertThat(TrackedConstant.NO_ROWS.isEqualTo(TrackedConstant.NULL)).isEqualTo(TrackedConstant.FALSE);
        assertThat(TrackedConstant.UNKNOWN.isEqualTo(TrackedConstant.UNKNOWN)).isEqualTo(TrackedConstant.UNKNOWN);
    }

    @Test
    void anUnknownPropagationGivesNoTransaction() {
        assertThat(Propagation.named("OTHER").joins()).isFalse();
        assertThat(Propagation.named("OTHER").ensuresTransaction()).isFalse();
        assertThat(Propagation.values())
                .noneMatch(each -> each.withoutOwnTransaction().ensuresTransaction());
    }

    @Test
    void theUnknownConnectionHasNoTransaction() {
        assertThat(State.START
                        .with(ConnectionId.UNKNOWN, Optional.of(Transaction.begin(true)))
                        .transactions())
                .isEmpty();
    }

    @Test
    void theEpochOfEitherOfTwoClaimsIsThatOfNeither() {
        TrackedValue joined = epochOf(FIRST).join(epochOf(SECOND));
        assertThat(joined.claims()).containsExactlyInAnyOrder(FIRST, SECOND);
        assertThat(joined.claim()).isEmpty();
        assertThat(joined.identity()).isEmpty();
        assertThat(epochOf(FIRST).join(TrackedValue.of(TrackedConstant.of(0))).epoch())
                .isFalse();
    }

    @Test
    void aVariableThatStartsAsNullIsWhatItIsGivenLater() {
        assertThat(TrackedValue.of(TrackedConstant.NULL).join(epochOf(FIRST).is(TrackedConstant.NOT_NULL)))
                .isEqualTo(epochOf(FIRST));
    }

    @Test
    void aPathThatHoldsALockStaysApartFromOneThatDoesNot() {
        State holding = OPEN.update(ConnectionId.THREAD, each -> each.check(Set.of(FIRST)))
                .with(FOUND, TrackedValue.of(TrackedConstant.TRUE));
        State lost = OPEN.with(FOUND, TrackedValue.of(TrackedConstant.FALSE));
        assertThat(State.merge(List.of(holding, lost))).containsExactly(holding, lost);
    }

    @Test
    void pathsWithTheSameLocksForgetWhatOnlyOneKnows() {
        assertThat(State.merge(List.of(OPEN.with(FOUND, TrackedValue.of(TrackedConstant.TRUE)), OPEN)))
                .extracting(each -> each.get(FOUND))
                .containsExactly(TrackedValue.UNKNOWN);
    }

    private static TrackedValue epochOf(ClaimId claim) {
        return TrackedValue.INPUT.with(Set.of(claim)).asEpoch(true).named(Optional.of(Identity.at(claim.origin())));
    }

    /** The first value is the unknown one. */
    private static <T> void assertFlat(List<T> values, BinaryOperator<T> join) {
        for (int i = 0; i < values.size(); i++) {
            for (int j = 0; j < values.size(); j++) {
                assertThat(join.apply(values.get(i), values.get(j))).isEqualTo(values.get(i == j ? i : 0));
            }
        }
    }
}
