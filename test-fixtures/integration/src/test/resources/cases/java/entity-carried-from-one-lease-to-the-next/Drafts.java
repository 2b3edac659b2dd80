package com.example.press;

import dev.fencing.annotations.Fence;
import dev.fencing.annotations.FencedJob;
import dev.fencing.annotations.FencedTable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;
import java.util.List;
import org.springframework.data.jpa.repository.JpaRepository;

public class Drafts {

    @Entity
    @FencedTable(fence = Fence.TRANSACTION)
    public static class Draft {
        @Id Long id;
        String text;
    }

    @Entity
    @FencedTable(fence = Fence.TRANSACTION)
    public static class Proof {
        @Id Long id;
        @Version Long version;
        String text;
    }

    public interface DraftRows extends JpaRepository<Draft, Long> {
        List<Draft> findByTextIsNull();
    }

    public interface ProofRows extends JpaRepository<Proof, Long> {}

    public static class Steps {
        DraftRows drafts;
        ProofRows proofs;

        @FencedJob(value = "edit", ifTaken = FencedJob.IfTaken.THROW, transactions = FencedJob.Transactions.ONE)
        public List<Draft> open() {
            return drafts.findByTextIsNull();
        }

        @FencedJob(value = "edit", ifTaken = FencedJob.IfTaken.THROW, transactions = FencedJob.Transactions.ONE)
        public String text(long id) {
            return drafts.findById(id).orElseThrow().text;
        }

        @FencedJob(value = "edit", ifTaken = FencedJob.IfTaken.THROW, transactions = FencedJob.Transactions.ONE)
        public Proof proof(long id) {
            return proofs.findById(id).orElseThrow();
        }

        @FencedJob(value = "edit", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
        public void saveAll(List<Draft> changed) {
            drafts.saveAll(changed);
        }

        @FencedJob(value = "edit", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
        public void replace(long id, String text) {
            drafts.findById(id).orElseThrow().text = text;
        }

        @FencedJob(value = "edit", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
        public void clear(long id) {
            drafts.findById(id).orElseThrow().text = "";
        }

        @FencedJob(value = "edit", ifTaken = FencedJob.IfTaken.WAIT, transactions = FencedJob.Transactions.ONE)
        public void approve(Proof proof) {
            proofs.save(proof);
        }
    }

    Steps steps;

    // expect: UnlockedRead
    void aList() {
        steps.saveAll(steps.open());
    }

    // expect: UnlockedRead
    void aValueThatIsAssignedToAField(long id) {
        steps.replace(id, steps.text(id).trim());
    }

    private List<Draft> pending() {
        return steps.open();
    }

    // expect: UnlockedRead
    void throughAHelper() {
        steps.saveAll(pending());
    }

    // The second job loads the row again.
    // expect: none
    void onlyTheIdIsCarried() {
        for (Draft draft : steps.open()) {
            steps.clear(draft.id);
        }
    }

    // The merge fails if the row has changed.
    // expect: none
    void aVersionedEntity(long id) {
        steps.approve(steps.proof(id));
    }

    // The version protects the proof, not the draft.
    // expect: UnlockedRead
    void aValueOfAVersionedEntity(long id) {
        steps.replace(id, steps.proof(id).text);
    }
}
