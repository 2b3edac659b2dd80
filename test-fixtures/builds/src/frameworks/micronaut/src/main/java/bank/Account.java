package bank;

import dev.fencing.annotations.Fence;
import dev.fencing.annotations.FencedTable;
import io.micronaut.data.annotation.Id;
import io.micronaut.data.annotation.MappedEntity;

@MappedEntity
@FencedTable(value = "account", fence = Fence.TRANSACTION)
public record Account(@Id long id, long balance) {}
