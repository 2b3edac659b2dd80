package shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** A caller's constant decides which tests an isolated method makes, so its search must not be skipped. */
@Service
class Constants {
    @Autowired Audits audits;
    @Autowired Parcels parcels;

    @Transactional
    public void withoutStatusTest(Claim claim) {
        // expect: UnfencedAcknowledgement
        audits.record(claim, false);
    }

    @Transactional
    public void withoutStatusTestAfterPreview(Claim claim, boolean isPreview) {
        // expect: UnfencedAcknowledgement
        audits.recordUnlessPreview(claim, isPreview, false);
    }

    @Transactional
    public void afterOwnPreview(Claim claim, boolean isPreview) {
        boolean isShown = preview(claim, isPreview);
        if (!isShown) audits.bill(claim, !isShown);
    }

    private boolean preview(Claim claim, boolean isWanted) {
        if (!isWanted) return false;
        System.out.println(parcels.findById(claim.id()));
        return true;
    }
}

@Service
class Audits {
    @Autowired Parcels parcels;
    @Autowired JdbcTemplate jdbc;

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void record(Claim claim, boolean isStrict) {
        Parcel parcel = parcels.lock(claim.id()).orElseThrow();
        if (parcel.epoch != claim.epoch()) return;
        if (isStrict) {
            if (!parcel.status.equals("PACKING")) return;
        }
        jdbc.update("INSERT INTO audit (parcel_id) VALUES (?)", claim.id());
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void recordUnlessPreview(Claim claim, boolean isPreview, boolean isStrict) {
        if (preview(claim, isPreview)) return;
        Parcel parcel = parcels.lock(claim.id()).orElseThrow();
        if (parcel.epoch != claim.epoch()) return;
        if (isStrict) {
            if (parcel.status.equals("FAILED")) return;
        }
        jdbc.update("INSERT INTO audit (parcel_id) VALUES (?)", claim.id());
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void bill(Claim claim, boolean isChecked) {
        if (isChecked) {
            Parcel parcel = parcels.lock(claim.id()).orElseThrow();
            if (parcel.epoch != claim.epoch() || !parcel.status.equals("PACKING")) return;
        }
        jdbc.update("INSERT INTO invoice (parcel_id) VALUES (?)", claim.id());
    }

    private boolean preview(Claim claim, boolean isWanted) {
        if (!isWanted) return false;
        System.out.println(parcels.findById(claim.id()));
        return true;
    }
}
