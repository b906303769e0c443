# The programs that the scripts here run. They lie beside the tool, which makes their certificates.
foreach(example replicated_map shared_folder provider_skeleton)
  add_executable(${example} ${example}.cpp)
  target_link_libraries(${example} PRIVATE hauberk::hauberk hauberk_warnings)
  hauberk_optimise_less(-O1 ${example})
  set_target_properties(${example} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)
endforeach()
target_link_libraries(replicated_map PRIVATE Boost::headers)
