package com.example.quiz;

import com.acme.Ids;
import jakarta.persistence.*;
import java.time.*;
import java.util.*;

@Entity
class Drafts {
    @Id
    UUID id;

    Instant due;

    @OneToMany(cascade = CascadeType.ALL)
    List<Quiz.Question> questions = new ArrayList<>();

    Drafts(UUID id) {
        this.id = id;
    }

    void setDue(Instant due) {
        this.due = due;
    }

    void flatten() {
        questions.forEach(question -> question.weight = 1);
    }

    // expect: none
    static void preview(Ids ids) {
        Drafts drafts = new Drafts(ids.next());
        drafts.setDue(Instant.now().plus(Duration.ofDays(1)));
        drafts.id = ids.next();
        drafts.flatten();
    }

    // expect: UnfencedWrite
    static void borrow(Ids ids) {
        Drafts drafts = new Drafts(ids.next());
        drafts.questions = ids.lookUp();
        drafts.flatten();
    }
}
