package shop;

import static org.mockito.Mockito.*;

import dev.fencing.runtime.*;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The recipe for a unit test without Spring. */
class RecountUnitTest {
    @Test
    void storesTheCountWithItsEpoch() {
        InventoryRepository inventory = mock();
        Warehouse warehouse = mock();
        Execution execution = mock(RETURNS_DEEP_STUBS);
        when(warehouse.count("tea")).thenReturn(5);
        when(execution.token().epoch()).thenReturn(7L);

        try (var job = mockStatic(CurrentJob.class)) {
            job.when(CurrentJob::execution).thenReturn(Optional.of(execution));
            new Recount(inventory, warehouse).run("tea");
        }

        verify(inventory).setQuantity("tea", 5, 7);
    }
}
