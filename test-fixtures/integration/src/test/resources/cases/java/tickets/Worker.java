import java.util.List;
import java.util.UUID;

class Worker {
    Tickets tickets;
    TicketMapper mapper;
    String pod;

    // expect: none
    boolean claimed() {
        return tickets.finish(tickets.claim(1).orElseThrow());
    }

    // expect: none
    boolean claimedInDatabase() {
        return tickets.finish(1, tickets.claimInDatabase(1));
    }

    // expect: none
    boolean withOwnTicket() {
        UUID ticket = UUID.randomUUID();
        return tickets.claimWith(1, ticket) && tickets.finish(new Tickets.Lease(1, ticket));
    }

    // expect: none
    int withTicketForEach(List<Long> ids) {
        int done = 0;
        for (long id : ids) {
            String ticket = UUID.randomUUID().toString();
            if (mapper.claim(id, ticket) == 1) {
                done += mapper.finish(id, ticket);
            }
        }
        return done;
    }

    void withOneTicket() {
        UUID me = UUID.randomUUID();
        while (mapper.claimInLoop(1, me) == 1) {}
    }

    boolean byName() {
        return tickets.claimByName(1, pod);
    }

    // expect: EpochNotFromClaim
    boolean readAgain() {
        return tickets.finish(tickets.find(1));
    }

    // expect: EpochNotFromClaim
    int finishByName() {
        return mapper.finish(1, pod);
    }
}
