package club;

import dev.fencing.annotations.*;
import jakarta.persistence.*;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

@Entity
class Club {
    @Id long id;
    @Version long version;
    @OneToOne(cascade = CascadeType.MERGE) Member president;
}

@Entity
class Member {
    @Id long id;
    int points;
}

interface Clubs extends JpaRepository<Club, Long> {}

interface Members extends JpaRepository<Member, Long> {}

@NonJobWriter(tables = "member", reason = "Staff edit members")
class Desk {
    Members members;

    @Transactional
    public void reset(long id) {
        members.findById(id).orElseThrow().points = 0;
    }
}

class Nightly {
    Clubs clubs;
    Members members;
    EntityManager session;
    TransactionTemplate transactions;

    // expect: none
    @FencedJob(value = "nightly", transactions = FencedJob.Transactions.ONE)
    public void detached() {
        Member member = members.findById(1L).orElseThrow();
        session.detach(member);
        member.points = 10;
    }

    // expect: UnlockedRead
    @FencedJob(value = "nightly", transactions = FencedJob.Transactions.ONE)
    public void anotherIsDetached() {
        Member member = members.findById(1L).orElseThrow();
        Member other = members.findById(2L).orElseThrow();
        session.detach(other);
        member.points = 10;
    }

    // expect: UnlockedRead
    @FencedJob(value = "nightly", transactions = FencedJob.Transactions.ONE)
    public void mergedAgain() {
        Member member = members.findById(1L).orElseThrow();
        session.detach(member);
        member.points = 10;
        session.merge(member);
    }

    // expect: none
    @FencedJob(value = "nightly", transactions = FencedJob.Transactions.EACH)
    public void withoutATransaction() {
        Member member = members.findById(1L).orElseThrow();
        member.points = 10;
    }

    // expect: UnlockedRead
    @FencedJob(value = "nightly", transactions = FencedJob.Transactions.EACH)
    @Transactional
    public void inItsOwnTransaction() {
        Member member = members.findById(1L).orElseThrow();
        member.points = 10;
    }

    // expect: UnlockedRead
    @FencedJob(value = "nightly", transactions = FencedJob.Transactions.EACH)
    public void inATemplate() {
        transactions.executeWithoutResult(status -> members.findById(1L).orElseThrow().points = 10);
    }

    // expect: UnlockedRead
    @FencedJob(value = "nightly", transactions = FencedJob.Transactions.EACH)
    public void mergedByACascade() {
        Club club = clubs.findById(1L).orElseThrow();
        club.president.points = 10;
        clubs.save(club);
    }

    // A change of the child neither compares nor raises the version of its parent.
    // expect: UnlockedRead
    @FencedJob(value = "nightly", transactions = FencedJob.Transactions.ONE)
    public void childOfAVersionedParent() {
        clubs.findById(1L).orElseThrow().president.points = 10;
    }
}
