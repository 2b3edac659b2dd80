package shop;

import dev.fencing.annotations.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.data.jpa.repository.JpaRepository;

class Worker {
    record Job(long id, @FencingEpoch long epoch) {}

    record Ticket(long id, @FencingEpoch long epoch) {}

    record Row(long id, long epoch) {}

    @lombok.Value
    static class Command {
        long epoch;

        Command(@FencingEpoch long epoch) {
            this.epoch = epoch;
        }
    }

    @lombok.Value
    static class Changeable {
        @lombok.experimental.NonFinal
        long epoch;

        Changeable(@FencingEpoch long epoch) {
            this.epoch = epoch;
        }

        void renew() {
            epoch = System.currentTimeMillis();
        }
    }

    interface Jobs extends JpaRepository<Job, Long> {
        Job findFirstById(long id);
    }

    interface Rows extends JpaRepository<Row, Long> {}

    @org.mapstruct.Mapper
    interface Copies {
        Ticket ofJob(Job job);

        Ticket ofRow(Row row);

        Ticket ofNumbers(long id, long epoch);
    }

    JdbcTemplate jdbc;
    Jobs jobs;
    Rows rows;
    Copies copies;
    Stock stock;

    static class Stock {
        JdbcTemplate jdbc;

        @FencedWrite("inventory")
        int store(@FencingEpoch long epoch) {
            return jdbc.update("UPDATE inventory SET writer_epoch = ? WHERE id = 1 AND writer_epoch < ?", epoch, epoch);
        }
    }

    // expect: none
    int claimed(Job job) {
        return stock.store(copies.ofJob(job).epoch());
    }

    // expect: EpochNotFromClaim
    int readAgain(Job job) {
        return stock.store(copies.ofJob(jobs.findFirstById(job.id())).epoch());
    }

    // expect: EpochNotFromClaim
    int unmarkedRow(Job job) {
        return stock.store(copies.ofRow(rows.findById(job.id()).orElseThrow()).epoch());
    }

    // expect: UnverifiableEpoch
    int number(long id) {
        Ticket ticket = copies.ofNumbers(id, System.currentTimeMillis());
        return stock.store(ticket.epoch());
    }

    // expect: none
    int ofValue(Command command) {
        return stock.store(command.getEpoch());
    }

    // expect: EpochNotFromClaim
    int clockInValue() {
        return ofValue(new Command(System.currentTimeMillis()));
    }

    // expect: EpochNotFromClaim
    int ofChangeable(Changeable command) {
        return stock.store(command.getEpoch());
    }

    // expect: UnverifiableEpoch
    int unresolved(com.example.Registry registry) {
        return registry.<Stock>lookUp("stock").store(System.currentTimeMillis());
    }
}
