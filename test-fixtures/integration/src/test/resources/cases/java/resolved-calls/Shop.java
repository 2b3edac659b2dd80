package demo;

import dev.fencing.annotations.*;
import jakarta.persistence.*;
import java.util.*;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.repository.RepositoryDefinition;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.SimpleJdbcInsert;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.validation.Errors;
import org.springframework.validation.Validator;

@Entity
@FencedTable(fence = Fence.TRANSACTION)
class Account {
    @Id Long id;
}

@Entity
class Note {
    @Id Long id;
}

interface Port<T> {
    void delete(T row);

    long count();
}

interface Accounts extends Port<Account>, JpaRepository<Account, Long> {}

interface Notes extends Port<Note>, JpaRepository<Note, Long> {}

interface PlainNotes extends JpaRepository<Note, Long> {}

class InMemory implements Port<Account> {
    public void delete(Account row) {}

    public long count() {
        return 0;
    }
}

interface Remote {
    void save(Account account);
}

@RepositoryDefinition(domainClass = Account.class, idClass = Long.class)
interface Defined {
    void deleteById(Long id);
}

class Base {
    JdbcTemplate jdbc;

    void close(long id) {
        jdbc.update("DELETE FROM account WHERE id = ?", id);
    }

    void status(long id) {}

    void status(List<Long> ids) {
        close(ids.get(0));
    }

    void purge(String table) {
        jdbc.update("DELETE FROM " + table);
    }
}

class Derived extends Base {
    void close(String ticket) {}
}

class Jobs {
    Derived derived;
    Port<Account> accountPort;
    Port<Note> notePort;
    Accounts accounts;
    PlainNotes notes;
    Defined defined;
    Remote remote;
    EntityManager entities;
    List<JpaRepository<?, Long>> injected;
    boolean flag;

    @FencedJob(value = "fenced", transactions = FencedJob.Transactions.ONE)
    public void fenced() {
        derived.status(List.of(1L));
        derived.purge(System.getenv("TABLE"));
        accountPort.delete(new Account());
        defined.deleteById(1L);
    }

    @Scheduled(fixedDelay = 1)
    public void harmless() {
        derived.close("ticket");
        derived.status(1);
        notePort.delete(new Note());
        accountPort.count();
        remote.save(new Account());
    }

    @Scheduled(fixedDelay = 1)
    public void withoutLease() {
        // expect: UnfencedWrite
        derived.close(1L);

        // expect: UnverifiableWrite
        accountPort.delete(new Account());

        // expect: UnverifiableWrite
        List.of(new Account()).forEach(accountPort::delete);

        // expect: UnverifiableWrite
        defined.deleteById(1L);

        // expect: UnfencedWrite
        entities.persist(flag ? new Note() : new Account());

        // expect: UnfencedWrite
        (flag ? notes : accounts).deleteAll();

        // expect: UnfencedWrite
        List.of(notes, accounts).forEach(each -> each.deleteAll());

        // expect: UnfencedWrite
        List.of(notes, accounts).forEach(JpaRepository::deleteAll);

        // expect: UnfencedWrite
        for (var each : List.of(notes, accounts)) {
            each.deleteAll();
        }

        // expect: UnverifiableWrite
        injected.forEach(each -> each.deleteAll());
    }
}

@NonJobWriter(tables = "account", reason = "the help desk")
class Desk {
    JdbcTemplate jdbc;
    Executor executor;

    public List<Integer> assign(List<Long> ids) {
        return ids.stream().map(assigning("me")).toList();
    }

    private Function<Long, Integer> assigning(String agent) {
        return id -> jdbc.update("UPDATE account SET agent = ? WHERE id = ?", agent, id);
    }

    public void hold() {
        jdbc.update("UPDATE account SET held = TRUE");
    }

    public void later() {
        // expect: UnfencedWrite
        submit(() -> jdbc.update("DELETE FROM account"));
    }

    private void submit(Runnable task) {
        executor.execute(() -> task.run());
    }
}

class Check implements Validator {
    Desk desk;

    @Override
    public boolean supports(Class<?> type) {
        return true;
    }

    @Override
    public void validate(Object target, Errors errors) {
        desk.hold();
    }
}

class NeverRun {
    JdbcTemplate jdbc;

    // expect: UnfencedWrite
    final SimpleJdbcInsert insert = new SimpleJdbcInsert(jdbc).withTableName("account");
}
