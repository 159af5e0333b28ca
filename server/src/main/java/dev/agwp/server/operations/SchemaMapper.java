package dev.agwp.server.operations;

import java.util.List;
import org.apache.ibatis.annotations.Param;

/** The statements of SchemaMapper.xml. */
public interface SchemaMapper {
  /** Returns the objects of those tables that exist, with the columns of each table in their order. */
  List<SchemaObject> describe(@Param("names") String[] tables);
}
