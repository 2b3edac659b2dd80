package demo;

import dev.fencing.annotations.*;
import jakarta.persistence.EntityManager;
import java.io.Serializable;
import java.util.*;
import org.springframework.scheduling.annotation.Scheduled;

interface Step {
    void apply();
}

class DryRun implements Step, Serializable {
    public void apply() {}
}

class Closing extends Base implements Step, Serializable {
    public void apply() {
        close(1);
    }

    void boxed(Long id) {
        close(id);
    }

    void widened(int id) {}

    void widened(long id) {
        close(id);
    }

    void letter(char id) {
        close(id);
    }

    void after(Step step) {
        close(1);
    }

    void after(DryRun step) {}
}

interface Export {
    @FencedWrite("account")
    void send();
}

class OpaqueExport implements Export {
    public void send() {}
}

class Arguments {
    Closing closing;
    DryRun dryRun;
    Accounts accounts;
    PlainNotes notes;
    Export export;
    EntityManager entities;
    boolean flag;

    <T> void keep(T row) {
        entities.persist(row);
    }

    <T extends Serializable & Step> void bounded(T step) {
        closing.after(step);
    }

    @Scheduled(fixedDelay = 1)
    public void harmless() {
        closing.widened(1);
        closing.after(dryRun);
        keep(flag ? new Note() : null);
    }

    @Scheduled(fixedDelay = 1)
    public void withoutLease() {
        var letter = 'a';
        var cast = (Step) dryRun;
        var either = flag ? dryRun : closing;

        // expect: UnfencedWrite
        closing.boxed(1L);

        // expect: UnfencedWrite
        closing.widened(1L);

        // expect: UnfencedWrite
        closing.letter(letter);

        // expect: UnfencedWrite
        closing.after(cast);

        // expect: UnfencedWrite
        closing.after(either);

        // expect: UnfencedWrite
        bounded(dryRun);

        // expect: UnfencedWrite
        (flag ? dryRun : closing).apply();

        // expect: UnfencedWrite
        keep(flag ? new Note() : new Account());

        // expect: UnfencedWrite
        Map.of("notes", notes, "accounts", accounts).values().forEach(each -> each.deleteAll());

        // expect: UnfencedWrite
        export.send();
    }
}
