package example.unmodelled;

import com.jfinal.plugin.activerecord.Model;
import dev.fencing.annotations.Fence;
import dev.fencing.annotations.FencedTable;

@FencedTable(value = "account", fence = Fence.TRANSACTION)
public class Account extends Model<Account> {}
