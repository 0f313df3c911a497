/* For trying under Wine alone: its own library of this name lacks WcsCreateIccProfile, which every Windows has. Qt asks
   it for the colour profile of a screen; here there is none. */
#define ABSENT(name) __declspec(dllexport) void *name(void) { return 0; }

ABSENT(OpenColorProfileW)
ABSENT(CloseColorProfile)
ABSENT(GetColorProfileFromHandle)
ABSENT(WcsCreateIccProfile)
