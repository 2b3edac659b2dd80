package shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

@Service
class Outcomes {
    @Autowired Parcels parcels;
    @Autowired JdbcTemplate jdbc;

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void shipped(Claim claim) {
        Parcel parcel = parcels.lock(claim.id()).orElseThrow();
        if (parcel.epoch != claim.epoch() || !parcel.status.equals("PACKING")) return;
        parcel.status = "SHIPPED";
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void whileHeld(Claim claim, Runnable work) {
        Parcel parcel = parcels.lock(claim.id()).orElseThrow();
        if (parcel.epoch != claim.epoch() || !parcel.status.equals("PACKING")) return;
        work.run();
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void returnedAround(Claim claim, Runnable work) {
        Parcel parcel = parcels.lock(claim.id()).orElseThrow();
        if (parcel.epoch != claim.epoch() || !parcel.status.equals("PACKING")) return;
        // expect: UnfencedAcknowledgement
        parcel.status = "RETURNED";
        work.run();
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void billedInAny(Claim claim) {
        Parcel parcel = parcels.lock(claim.id()).orElseThrow();
        // expect: UnfencedAcknowledgement
        if (parcel.epoch != claim.epoch()) return;
        jdbc.update("INSERT INTO invoice (parcel_id) VALUES (?)", claim.id());
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void billedAfterLoad(Claim claim, boolean isCached) {
        if (isCached) {
            System.out.println("cached");
        } else {
            parcels.findById(claim.id());
        }
        Parcel parcel = parcels.lock(claim.id()).orElseThrow();
        if (parcel.epoch != claim.epoch() || !parcel.status.equals("PACKING")) return;
        // expect: UnfencedWrite
        jdbc.update("INSERT INTO invoice (parcel_id) VALUES (?)", claim.id());
    }

    @Transactional
    public void lostInSameTransaction(Claim claim) {
        Parcel parcel = parcels.lock(claim.id()).orElseThrow();
        if (parcel.epoch != claim.epoch() || !parcel.status.equals("PACKING")) return;
        // expect: UnfencedAcknowledgement
        parcel.status = "LOST";
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void note(Claim claim) {
        // expect: UnfencedAcknowledgement
        jdbc.update("UPDATE parcel SET status = 'NOTED' WHERE id = ?", claim.id());
    }
}
