package club;

import dev.fencing.annotations.*;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.springframework.data.jpa.repository.*;
import org.springframework.transaction.annotation.Transactional;

@Entity
class Member {
    @Id long id;
    int points;
}

interface Members extends JpaRepository<Member, Long> {
    @Modifying(clearAutomatically = true)
    @Query("UPDATE Member m SET m.points = 10 WHERE m.id = :id")
    int award(long id);
}

@NonJobWriter(tables = "member", reason = "Staff edit members")
class Desk {
    Members members;

    @Transactional
    public void reset(long id) {
        members.findById(id).orElseThrow().points = 0;
    }
}

class Nightly {
    Members members;

    private void award(Member member) {
        if (members.award(member.id) == 1) {
            member.points = 10;
        }
    }

    // expect: none
    @FencedJob(value = "nightly", transactions = FencedJob.Transactions.ONE)
    public void detached() {
        Member member = members.findById(1L).orElseThrow();
        members.award(1);
        member.points = 10;
    }

    // expect: none
    @FencedJob(value = "nightly", transactions = FencedJob.Transactions.ONE)
    public void inAHelper() {
        Member member = members.findById(1L).orElseThrow();
        award(member);
    }

    // expect: UnlockedRead
    @FencedJob(value = "nightly", transactions = FencedJob.Transactions.ONE)
    public void loadedAfterwards() {
        members.award(1);
        Member member = members.findById(1L).orElseThrow();
        member.points = 10;
    }

    // expect: UnlockedRead
    @FencedJob(value = "nightly", transactions = FencedJob.Transactions.ONE)
    public void notAlwaysCleared() {
        Member member = members.findById(1L).orElseThrow();
        if (member.points == 0) members.award(1);
        member.points = 10;
    }

    // expect: UnlockedRead
    @FencedJob(value = "nightly", transactions = FencedJob.Transactions.ONE)
    public void merged() {
        Member member = members.findById(1L).orElseThrow();
        award(member);
        members.save(member);
    }
}
