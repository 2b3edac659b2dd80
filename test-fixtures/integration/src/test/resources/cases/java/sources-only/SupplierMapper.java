package cases.sources;

import com.baomidou.mybatisplus.core.mapper.BaseMapper;

interface SupplierMapper extends BaseMapper<Supplier> {}
