package com.example.depot;

import dev.fencing.annotations.*;
import jakarta.persistence.*;
import java.util.List;
import java.util.function.Consumer;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

class Form {
    String town;

    void setTown(String town) { this.town = town; }
}

@Entity
class Member {
    @Id Long id;
    String town;

    void setTown(String town) { this.town = town; }
}

class Tidy {
    EntityManager entities;

    // expect: none
    @Scheduled(cron = "@daily") @Transactional
    public void forms() {
        Form form = new Form();
        List.<Consumer<Form>>of(each -> each.setTown("unknown")).forEach(rule -> rule.accept(form));
    }

    // expect: UnfencedWrite
    @Scheduled(cron = "@daily") @Transactional
    public void members() {
        Member member = entities.find(Member.class, 1L);
        List.<Consumer<Member>>of(each -> each.setTown("unknown")).forEach(rule -> rule.accept(member));
    }
}
