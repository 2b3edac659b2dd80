package cases.lombok;

import jakarta.persistence.EntityManager;
import lombok.RequiredArgsConstructor;

/** Getters and builders that Lombok writes. */
@RequiredArgsConstructor
class GeneratedAccess {

    private final EntityManager em;
    private final VendorMapper mapper;

    void built() {
        // expect: none
        em.persist(Vendor.builder().name("a").build());
    }

    void builtStock() {
        // expect: UnfencedWrite
        em.persist(Shelf.builder().quantity(1).build());
    }

    void changed(Shelf shelf) {
        // expect: UnfencedWrite
        em.merge(shelf.toBuilder().quantity(0).build());
    }

    void got(Vendor vendor) {
        // expect: UnfencedWrite
        em.remove(vendor.getMain());
    }

    void gotOther(Vendor vendor) {
        // expect: none
        em.remove(vendor.getHome());
    }

    void gotAll(Vendor vendor) {
        // expect: UnfencedWrite
        vendor.getShelves().forEach(em::remove);
    }

    void gotAllOthers(Vendor vendor) {
        // expect: none
        vendor.getStreets().forEach(em::remove);
        for (var street : vendor.getStreets()) {
            em.remove(street);
        }
    }

    void mapped(VendorDto dto) {
        // expect: none
        Vendor vendor = mapper.toEntity(dto);
        em.persist(vendor);
    }

    void kept(VendorDto dto) {
        // expect: none
        var vendor = Vendor.builder().build();
        em.persist(vendor);
    }
}
